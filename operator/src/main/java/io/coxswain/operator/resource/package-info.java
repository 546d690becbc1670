/// **resource — builds the desired Kubernetes objects of a cluster.**
///
/// Job: one builder per kind turns a view into the desired object, with only the fields that the
/// operator owns.
/// May use: Kubernetes model types, `view`, `assess`, `backup` and `certificate`.
/// Must not use: a client, a clock or the planning rules.
/// Used by: `controller`, which writes the objects.
/// Invariants: the same view gives the same object, except for newly issued certificates. Every
/// object except retained PVCs and Secrets has an owner reference, so it is deleted with the
/// StoreCluster. Pods meet the *restricted* Pod Security Standard. The pod template changes only
/// when the user changes something, so an operator upgrade restarts no member. A spec change during
/// bootstrap recreates the StatefulSet.
/// Start reading at: [DesiredObjects], then [StatefulSets].
@NullMarked
package io.coxswain.operator.resource;

import org.jspecify.annotations.NullMarked;
