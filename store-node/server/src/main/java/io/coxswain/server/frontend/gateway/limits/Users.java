package io.coxswain.server.frontend.gateway.limits;

import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Maps credentials to the user whose share a request counts against.
public interface Users {
  boolean isAuthEnabled();

  /// Returns the user, or empty if the credentials are missing or invalid.
  Optional<String> userOf(@Nullable String token, @Nullable SSLSession session);
}
