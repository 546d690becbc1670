/// **Decides whether a member is sick, and whether another voter should lead.**
///
/// The input is an [Observation]: this member's links and lag, and the reports of the members that it hears. The code is pure.
///
/// Invariants:
/// - A stall that all members share makes none of them sick, and neither does an election.
/// - A missing report means unknown. It is never evidence against a member or a link.
/// - Leadership moves for a link only to a voter whose own links have passed a full-size probe.
///
/// Start reading at [HealthRule], then [LeadershipRule].
@NullMarked
package io.coxswain.diagnosis.health;

import org.jspecify.annotations.NullMarked;
