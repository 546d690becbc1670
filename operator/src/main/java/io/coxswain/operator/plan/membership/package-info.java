/// **Rules that add, promote, remove and replace members, and that recover a lost quorum.**
///
/// Start reading at [ScaleByOne], then [TendLearner] and [FinishRemoval].
@NullMarked
package io.coxswain.operator.plan.membership;

import org.jspecify.annotations.NullMarked;
