/// **Rules that adopt, expand and migrate volumes, and that protect the data on a deleted PVC.**
///
/// Start reading at [GrowVolumes], then [MigrateVolumes].
@NullMarked
package io.coxswain.operator.plan.volume;

import org.jspecify.annotations.NullMarked;
