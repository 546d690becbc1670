/// **site — the decisions of one site in a cluster that spans several.**
///
/// Job: register the site in the store ([RegisterSite]), give its members routable URLs ([PublishPeerUrls]), take turns with the other
/// sites ([Turns]), and check that members may join or leave ([SiteScaling]).
/// May use: `operation`, `certificate` and everything that they may use.
/// Must not use: clients, clocks or threads (an architecture test checks this).
/// Used by: `task`, `plan` and `status`.
/// Invariants: a site stops or removes a voter only during its turn. It removes a voter of another site only for a StoreTask.
/// Start reading at: [Turns].
@NullMarked
package io.coxswain.operator.site;

import org.jspecify.annotations.NullMarked;
