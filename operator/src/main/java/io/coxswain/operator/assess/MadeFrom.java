package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.view.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields of a spec from which the first members are made.
public final class MadeFrom {
  private MadeFrom() {}

  /// Differs if one of them does.
  public static String fingerprint(StoreClusterSpec spec) {
    List<@Nullable Object> fields =
        new ArrayList<@Nullable Object>(
            Arrays.asList(spec.version(), spec.image(), spec.pod(), spec.storage()));
    // An earlier operator knew no TLS, and what it has made is to stay.
    Optional.ofNullable(spec.tls()).map(TlsSpec::plaintextAllowed).ifPresent(fields::add);
    fields.addAll(StoreFlags.requested(spec));
    return Fingerprint.of(fields);
  }

  /// The same for the volumes alone.
  public static String volumes(StoreClusterSpec spec) {
    return Fingerprint.of(Arrays.asList(spec.storage().storageClassName(), spec.storage().size()));
  }
}
