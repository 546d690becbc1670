/// **Decides whether a member is sick, and whether another voter should lead.**
///
/// The input is an [Observation]: this member's links and lag, and the health reports that it has
/// received from other members. The code is pure.
///
/// Invariants:
/// - Neither an election nor a stall that affects all members makes a member sick.
/// - A missing report means that the state is unknown. It is never evidence against a member or a
///   link.
/// - A broken link causes a leader transfer only to a voter whose own links have passed a probe
///   with full-size packets.
///
/// Start reading at [HealthRule], then [LeadershipRule].
@NullMarked
package io.coxswain.diagnosis.health;

import org.jspecify.annotations.NullMarked;
