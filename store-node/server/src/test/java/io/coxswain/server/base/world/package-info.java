/// Contract tests for the interfaces in `world`, run on both the production and the simulated implementations.
/// Start reading at `StateStoreContract`.
@NullMarked
package io.coxswain.server.base.world;

import org.jspecify.annotations.NullMarked;
