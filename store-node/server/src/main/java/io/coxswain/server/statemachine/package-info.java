/// **Defines what a request does to keys, leases, users and members.**
///
/// | package | job |
/// |---|---|
/// | `apply` | the state machine |
/// | `txn` | all operations on keys, inside and outside of a transaction |
/// | `validation` | checks of a request that need no state |
/// | `lease` | leases and their expiry |
/// | `auth` | users, roles and permissions |
/// | `membership` | the member list |
/// | `contract` | interfaces between the client API and the member |
/// | `watch` | watchers and their events |
///
/// Start reading at `StateMachine`.
@NullMarked
package io.coxswain.server.statemachine;

import org.jspecify.annotations.NullMarked;
