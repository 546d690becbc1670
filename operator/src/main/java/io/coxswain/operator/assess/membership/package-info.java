/// **Facts about the members: their health, their links, and how many failures the quorum tolerates.**
///
/// Start reading at [Health], then [QuorumMath].
@NullMarked
package io.coxswain.operator.assess.membership;

import org.jspecify.annotations.NullMarked;
