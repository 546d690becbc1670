/// **log — the Logback extensions that give the operator the same log format as the members.**
///
/// Job: write one line per log event, whether it comes from the operator, its framework or a library.
/// May use: Logback, its JSON encoder, `SafeText` and the exceptions of the Kubernetes client. Must not use any other package of the operator.
/// Used by: `logback.xml` and `Main`.
/// Invariants: a stack trace indicates a bug. A message is a fixed text, and variable data goes into key-value pairs. `docs/monitoring.md`
/// lists the keys, and `LogsTest` compares that list with the sources.
/// Start reading at: [OutsideFailures].
@NullMarked
package io.coxswain.operator.log;

import org.jspecify.annotations.NullMarked;
