package io.coxswain.server.frontend.gateway.limits;

import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Resolves credentials to the user who is charged for a request's memory and CPU time.
public interface Users {
  boolean isAuthEnabled();

  /// Returns the user, or empty if the credentials are missing or invalid.
  Optional<String> userOf(@Nullable String token, @Nullable SSLSession session);
}
