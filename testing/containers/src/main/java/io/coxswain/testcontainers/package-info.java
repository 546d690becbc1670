/// **Coxswain's image in tests, with Testcontainers.** It uses nothing else of Coxswain, so users can copy it.
///
/// Start reading at: `CoxswainContainer`.
@NullMarked
package io.coxswain.testcontainers;

import org.jspecify.annotations.NullMarked;
