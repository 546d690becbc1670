package io.coxswain.server.frontend.gateway.limits;

import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// The users of a member without authentication.
final class NoUsers implements Users {
  @Override
  public boolean isAuthEnabled() {
    return false;
  }

  @Override
  public Optional<String> userOf(@Nullable String token, @Nullable SSLSession session) {
    return Optional.empty();
  }
}
