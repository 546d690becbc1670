/// **Starts a member in the container image, which has no shell.**
///
/// Like `bin/coxswain-store` on a host, it sizes the JVM from the memory limit and then execs it.
///
/// The member keeps the launcher's process ID, so signals and the exit code need no forwarding. The
/// launcher loads no library, because that would delay every start.
///
/// Start reading at `Launcher`.
@NullMarked
package io.coxswain.server.node.launch;

import org.jspecify.annotations.NullMarked;
