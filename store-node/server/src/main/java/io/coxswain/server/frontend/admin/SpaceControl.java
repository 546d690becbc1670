package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.server.base.config.SpaceSettings;
import java.util.concurrent.CompletableFuture;

/// Reads and changes the quota and retention of the member.
public interface SpaceControl {

  /// Returns the current status. May be called from any thread.
  SpaceStatus status();

  /// Applies new settings. The result completes when they are in effect and durable.
  CompletableFuture<SpaceSettings> configure(SpaceSettings next);
}
