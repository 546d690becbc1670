package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.assess.rollout.StoreFlags;
import io.coxswain.operator.view.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Fingerprints of the spec fields from which the initial members are created.
public final class BootstrapSpecFingerprints {
  private BootstrapSpecFingerprints() {}

  /// The fingerprint of the fields that affect pods and volumes.
  public static String fingerprint(StoreClusterSpec spec) {
    List<@Nullable Object> fields =
        new ArrayList<@Nullable Object>(
            Arrays.asList(spec.version(), spec.image(), spec.pod(), spec.storage()));
    // Include the TLS setting only if spec.tls is set, so that fingerprints written by operators
    // without TLS support stay valid.
    Optional.ofNullable(spec.tls()).map(TlsSpec::plaintextAllowed).ifPresent(fields::add);
    fields.addAll(StoreFlags.fromSpec(spec));
    return Fingerprint.of(fields);
  }

  /// The fingerprint of the storage class and size.
  public static String storageFingerprint(StoreClusterSpec spec) {
    return Fingerprint.of(Arrays.asList(spec.storage().storageClassName(), spec.storage().size()));
  }
}
