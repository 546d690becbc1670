/// **A reference model of the replicated state.**
///
/// It applies the committed log by etcd's rules and those of tenants, and shares no logic with the state machine. It keeps the state
/// after every entry, so any member, response or backup can be compared with it.
///
/// Start reading at `LogModel`.
@NullMarked
package io.coxswain.server.sim.model;

import org.jspecify.annotations.NullMarked;
