/// **report — builds reports from the state of a cluster.**
///
/// This package combines the members' responses and the StoreCluster's status into a [ClusterReport],
/// [TimingReport] or [UsageReport], which `--output json` prints as they are. It also writes the support archive.
/// It does not write to the terminal.
///
/// Live responses from members take precedence over the status, which may be stale. A
/// [ClusterReport] and the support archive contain no stored keys, values or secrets.
///
/// Start reading at [Facts], then [ClusterReports].
@NullMarked
package io.coxswain.cli.report;

import org.jspecify.annotations.NullMarked;
