package io.coxswain.operator.resource;

import static java.util.Objects.requireNonNullElse;

import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import java.util.Optional;

/// The security context of member and auxiliary pods.
final class SecurityContexts {
  /// The UID of the non-root user in Coxswain's images.
  private static final long USER = 65532;

  private SecurityContexts() {}

  /// `spec.pod.securityContext`, with defaults for the fields that it leaves out.
  static PodSecurityContext of(ClusterView view) {
    Optional<PodSecurityContext> requested =
        Optional.ofNullable(view.spec().pod()).map(PodSpec::securityContext);
    PodSecurityContext context =
        new PodSecurityContextBuilder(requested.orElseGet(PodSecurityContext::new)).build();
    context.setRunAsNonRoot(requireNonNullElse(context.getRunAsNonRoot(), true));
    context.setFsGroupChangePolicy(
        requireNonNullElse(context.getFsGroupChangePolicy(), "OnRootMismatch"));
    context.setSeccompProfile(
        requireNonNullElse(
            context.getSeccompProfile(), new SeccompProfile(null, "RuntimeDefault")));
    boolean empty = requested.filter(new PodSecurityContext()::equals).isPresent();
    if (!view.platform().assignsIds() && !empty) {
      long user = requireNonNullElse(context.getRunAsUser(), USER);
      context.setRunAsUser(user);
      context.setRunAsGroup(requireNonNullElse(context.getRunAsGroup(), user));
      // Without an fsGroup, the process could neither write its volume nor read its Secrets.
      context.setFsGroup(requireNonNullElse(context.getFsGroup(), user));
    }
    return context;
  }
}
