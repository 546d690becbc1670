package io.coxswain.operator.status;

import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.certificate.Revocations;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.user.UnlistedUsers;
import io.coxswain.operator.view.ClientAddresses;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes `status.connection`.
final class ConnectionStatuses {
  private ConnectionStatuses() {}

  static @Nullable ConnectionStatus of(ClusterView view) {
    if (!view.specProblems().isEmpty()) {
      return view.status().connection();
    }
    ClusterNames names = view.names();
    boolean tls = Encryption.wantedTransport(view).acceptsTls();
    String scheme = tls ? "https://" : "http://";
    List<String> external = ClientAddresses.external(view).stream().map(scheme::concat).toList();
    List<ConnectionStatus.User> users =
        Stream.concat(
                view.spec().wantedUsers().stream()
                    .filter(user -> Logins.secret(view, user).isPresent())
                    .map(UserSpec::name),
                UnlistedUsers.withoutAuthSpec(view, Revocations.areUsersManagedElsewhere(view))
                    .stream())
            .limit(ConnectionStatus.USERS_MAX)
            .map(user -> new ConnectionStatus.User(user, names.userSecret(user)))
            .toList();
    boolean anonymous = view.spec().auth() == null && !RequiredAuth.isRequired(view);
    return new ConnectionStatus(
        scheme + ClientAddresses.inCluster(names),
        external.isEmpty() ? null : external,
        tls && anonymous ? names.clientSecret() : null,
        users.isEmpty() ? null : users);
  }
}
