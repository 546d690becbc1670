/// **cluster — the way to a cluster and its members.**
///
/// Job: find a StoreCluster and its credentials, reach its members through forwarded ports or at given endpoints, ask all of them at once.
/// Must not touch: how things are shown.
/// Invariants: a silent member is a [Reply] like any other; whatever the user can mend is a [UserError] that says how.
/// Start reading at: [Members], then [KubernetesCluster].
@NullMarked
package io.coxswain.cli.cluster;

import org.jspecify.annotations.NullMarked;
