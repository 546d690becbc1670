/// The safety checks of one cluster in a pair of a primary and a standby, as pure functions of the
/// view. [SpecDifferences] guards a planned promotion, and [BootstrapGate] the start of a primary.
@NullMarked
package io.coxswain.operator.standby;

import org.jspecify.annotations.NullMarked;
