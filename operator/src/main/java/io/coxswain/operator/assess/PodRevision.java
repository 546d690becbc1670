package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.ImageSpec;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.Transport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Identifies the user's settings for the pods. Another version of the operator may make other pods of it; they wait for the user's next
/// change, so that an upgrade of the operator restarts no member.
public final class PodRevision {
  private PodRevision() {}

  /// Differs if a pod made now would differ in what the user has settled.
  public static String of(ClusterView view) {
    Optional<ImageSpec> image = Optional.ofNullable(view.spec().image());
    List<@Nullable Object> settled =
        new ArrayList<@Nullable Object>(
            Arrays.asList(
                Optional.ofNullable(view.status().version()).map(VersionStatus::image).orElse(""),
                image.map(ImageSpec::pullPolicy).orElse(null),
                image.map(ImageSpec::pullSecrets).orElse(null),
                view.spec().pod(),
                view.annotations().restart().orElse(null)));
    // An earlier operator knew no TLS, and its pods are to stay.
    Optional.of(Encryption.wanted(view)).filter(Transport::takesTls).ifPresent(settled::add);
    settled.addAll(StoreFlags.requested(view.spec()));
    settled.addAll(StoreFlags.site(view));
    return Fingerprint.of(settled);
  }
}
