/// **Slows a heavy user down while it takes the CPU from a quiet tenant.**
///
/// [Pacer] meters each user's work and decides who is paced. [DutyCycle] derives the allowance from the scheduling delay. The code that does the
/// work knows only [Pacing], and keeps its own queue. The package starts no thread and does no I/O.
///
/// Start reading at [Pacer].
@NullMarked
package io.coxswain.server.limits.pacing;

import org.jspecify.annotations.NullMarked;
