/// **log — what `logback.xml` needs to write lines like those of the store.**
///
/// Job: one line for each fact, whoever tells it: the operator, its framework, or a library.
/// May touch: Logback, the exceptions of the Kubernetes client. Must not touch: any other room.
/// Called by: Logback, and `Main`.
/// Invariants: a stack trace means a bug. A message is a fixed text, and what varies is under a key; `docs/monitoring.md`
/// has the keys, and `LogsTest` compares them with the sources.
/// Start reading at: [OutsideFailures].
@NullMarked
package io.coxswain.operator.log;

import org.jspecify.annotations.NullMarked;
