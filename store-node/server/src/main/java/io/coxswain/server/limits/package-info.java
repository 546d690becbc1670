/// **Divides memory, CPU and write capacity among clients.**
///
/// | package | job |
/// |---|---|
/// | `fairness` | scheduling of writes by weight |
/// | `usage` | traffic by user and size by prefix |
/// | `pacing` | CPU allowances for heavy users |
/// | `tenant` | limits and weights for users and prefixes |
/// | `memory` | the memory plan and its accounting |
///
/// Start reading at `MemoryPlan`, then `WriteScheduler`.
@NullMarked
package io.coxswain.server.limits;

import org.jspecify.annotations.NullMarked;
