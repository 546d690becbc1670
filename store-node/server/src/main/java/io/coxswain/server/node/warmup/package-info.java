/// **The JIT warm-up of a newly started member.**
///
/// Runs a scratch cluster of three members inside the process and sends it typical requests, so that the JVM compiles the code that real requests
/// need. The scratch members share classes with the real one, but no data, metrics or peers. See decision 059.
///
/// Start reading at `WarmUp`.
@NullMarked
package io.coxswain.server.node.warmup;

import org.jspecify.annotations.NullMarked;
