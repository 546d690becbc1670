/// **multisite — a model of one cluster in several sites, and its tests.**
///
/// Job: connect one `ModelCluster` per site, each with its operator, to one store. Time passes in seconds.
/// May use: `model` and the operator's packages. Must not use: clients or clocks.
/// Used by: the mutation tests.
/// Invariants: see [Invariants]. Every test checks them at every step.
/// Start reading at: [SiteWorld].
@NullMarked
package io.coxswain.operator.multisite;

import org.jspecify.annotations.NullMarked;
