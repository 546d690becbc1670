/// **Throttles users whose heavy CPU use would delay a lightly loaded tenant.**
///
/// [Pacer] meters each user's work and decides who is paced. [DutyCycle] derives the allowance from
/// the scheduling delay. Each component that does paced work depends only on the interface
/// [Pacing], and queues its own deferred work. The package starts no thread and does no I/O.
///
/// Start reading at [Pacer].
@NullMarked
package io.coxswain.server.limits.pacing;

import org.jspecify.annotations.NullMarked;
