/// **The cron schedule of backups.**
///
/// The backup agent runs by it, and the operator validates `spec.backup.schedule` with it. Both declare the dependency on cron-utils, which a member
/// lacks.
///
/// Start reading at `Schedule`.
@NullMarked
package io.coxswain.api.schedule;

import org.jspecify.annotations.NullMarked;
