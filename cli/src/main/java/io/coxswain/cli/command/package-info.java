/// **command — `kubectl coxswain`, and `coxswain` without Kubernetes.**
///
/// Job: one class for each command; `docs/cli.md` describes them.
/// Invariants: what changes a StoreCluster is asked of the operator, and passes its gates; an act that loses something names it and asks;
/// a failure is one message and exit code 1, never a stack trace.
/// Start reading at: [Coxswain], then [StatusCommand].
@NullMarked
package io.coxswain.cli.command;

import org.jspecify.annotations.NullMarked;
