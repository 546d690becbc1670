/// **The cron schedule of backups.**
///
/// The backup agent uses it to schedule snapshots, and the operator to validate
/// `spec.backup.schedule`. Both declare the dependency on cron-utils, which is not on a member's
/// class path.
///
/// Start reading at `Schedule`.
@NullMarked
package io.coxswain.api.schedule;

import org.jspecify.annotations.NullMarked;
