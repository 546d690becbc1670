/// **report — what is so, as data.**
///
/// Job: make one [ClusterReport] or [UsageReport] of what members and the operator say; `--output json` prints these records. The support archive.
/// Must not touch: terminals.
/// Invariants: what members say now counts before what status remembers; a [ClusterReport] and the archive hold no key, value or secret.
/// Start reading at: [Facts], then [ClusterReports].
@NullMarked
package io.coxswain.cli.report;

import org.jspecify.annotations.NullMarked;
