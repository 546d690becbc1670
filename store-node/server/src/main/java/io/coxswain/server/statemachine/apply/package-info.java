/// **The replicated state machine: applies committed entries and produces the responses.**
///
/// Entries are applied in order, each exactly once. The applied index, the membership, the member list and the timeouts are written in the same
/// batch as the data. The package does not use the Raft core, peers, gRPC, clocks or randomness.
///
/// Results, including errors, depend only on the Raft log. An entry type that this version does not support stops the process and is never skipped.
///
/// Start reading at `StateMachine`.
@NullMarked
package io.coxswain.server.statemachine.apply;

import org.jspecify.annotations.NullMarked;
