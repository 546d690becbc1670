/// **report: the model that `coxswain-store diagnose` and the CLI print.**
///
/// The components of [Problem] and [SiteSummary] are fields of the CLI's JSON output.
///
/// Start reading at [SiteLayout].
@NullMarked
package io.coxswain.client.report;

import org.jspecify.annotations.NullMarked;
