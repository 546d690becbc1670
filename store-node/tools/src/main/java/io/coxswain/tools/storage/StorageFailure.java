package io.coxswain.tools.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The object store is unavailable or full, or has rejected a request.
public final class StorageFailure extends IOException {
  public StorageFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
