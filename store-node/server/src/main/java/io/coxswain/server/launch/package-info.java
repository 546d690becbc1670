/// **launch — starts a member where there is no shell.**
///
/// Job: what `bin/coxswain-store` does on a host, for the container image: size a Java by the memory limit, and become it.
/// Invariants: the member has the launcher's process id, so signals and the exit code need nobody to pass them on; no library is
/// loaded, since every start waits for this.
/// Start reading at: `Launcher`.
@NullMarked
package io.coxswain.server.launch;

import org.jspecify.annotations.NullMarked;
