package io.coxswain.operator.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.view.ClusterView;

/// How auxiliary pods connect to the members, and how they authenticate the operator.
public final class AuxiliaryAccess {
  private AuxiliaryAccess() {}

  /// Whether auxiliary pods connect with TLS, for which they mount the operator's client
  /// certificate.
  public static boolean usesTls(ClusterView view) {
    return Encryption.nextPodTransport(view).acceptsTls()
        && view.pods().values().stream()
            .allMatch(member -> member.template().transport().acceptsTls());
  }

  /// The bearer token for requests to auxiliary pods. With TLS it is a hash of the operator's
  /// client key. Without TLS it is the StoreCluster's UID, which is weak protection, but then any
  /// client can modify the store anyway.
  public static String token(ClusterView view) {
    return view.storeAccess()
        .identity()
        .filter(_ -> usesTls(view))
        .map(identity -> Hashing.sha256().hashString(identity.key(), UTF_8).toString())
        .orElse(view.uid());
  }
}
