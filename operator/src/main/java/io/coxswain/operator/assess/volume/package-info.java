/// **Facts about volumes: which are expanding, terminating, recreated, inaccessible or lost.**
///
/// Start reading at [LostData].
@NullMarked
package io.coxswain.operator.assess.volume;

import org.jspecify.annotations.NullMarked;
