/// **command — the commands of `kubectl coxswain` and `coxswain`.**
///
/// Each command is one class; `docs/cli.md` describes them for users.
///
/// - A command changes a StoreCluster by creating a StoreTask or StoreBackup, so the operator's
///   safety checks apply. `put`, `del` and `restore --prefix` change only keys, as a client.
/// - A destructive command states what will be lost and asks for confirmation.
/// - A failure prints one message, without a stack trace, and exits with code 1.
///
/// Start reading at [Coxswain], then [StatusCommand].
@NullMarked
package io.coxswain.cli.command;

import org.jspecify.annotations.NullMarked;
