package io.coxswain.server.frontend.gateway;

import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.gateway.limits.Users;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Identifies users for the gateway's limits in the same way as the services do.
///
/// @param byCertificate whether a client certificate names a user
record AuthenticatedUsers(Access access, boolean byCertificate) implements Users {
  @Override
  public boolean isAuthEnabled() {
    return !access.isAuthDisabled();
  }

  @Override
  public Optional<String> userOf(@Nullable String token, @Nullable SSLSession session) {
    return access.userOf(CallerIdentity.ofCredentials(token, byCertificate ? session : null));
  }
}
