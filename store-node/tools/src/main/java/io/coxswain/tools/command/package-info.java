/// **command: `coxswain-store backup`, `import`, `standby`, `diagnose`, `export`, `rebuild` and `feature-level`.**
///
/// This package has the flags, wiring, output and exit codes. The launchers start it with `lib/tools` on the class path. It uses the
/// server's state machine through `ToolSupport`.
///
/// Start reading at [Commands].
@NullMarked
package io.coxswain.tools.command;

import org.jspecify.annotations.NullMarked;
