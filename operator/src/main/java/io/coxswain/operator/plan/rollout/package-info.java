/// **Rules for rolling updates, and for the changes of peer URLs and feature level that accompany them.**
///
/// Start reading at [RollByOne].
@NullMarked
package io.coxswain.operator.plan.rollout;

import org.jspecify.annotations.NullMarked;
