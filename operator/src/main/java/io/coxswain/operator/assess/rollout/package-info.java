/// **Facts about updates: the desired version and pod settings, the outdated pods, and whether an update may start.**
///
/// Start reading at [Rollout], then [VersionGuard].
@NullMarked
package io.coxswain.operator.assess.rollout;

import org.jspecify.annotations.NullMarked;
