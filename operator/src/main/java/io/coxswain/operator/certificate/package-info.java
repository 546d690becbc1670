/// **certificate — which certificates a cluster with TLS has, and when they are made anew.**
///
/// Job: say what the Secrets of a cluster should hold now ([Certificates]): signed by the operator's [Authority], or checked copies of
/// [ProvidedCertificates], with a [Rollover] from one to the other.
/// Must not touch: Kubernetes; `resource` makes Secrets of it.
/// Invariants: nothing is signed by an authority that is not stored yet; a new authority is trusted everywhere long before it signs; one that no
/// longer signs stays trusted until all it has signed is replaced.
/// Start reading at: `Certificates`.
@NullMarked
package io.coxswain.operator.certificate;

import org.jspecify.annotations.NullMarked;
