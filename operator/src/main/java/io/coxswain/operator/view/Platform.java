package io.coxswain.operator.view;

/// The properties of a Kubernetes cluster that change how pods are built.
///
/// @param assignsIds an admission plugin assigns each pod's UID and fsGroup, as on OpenShift
/// @param hasSleepHook the API server accepts `lifecycle.preStop.sleep`
public record Platform(boolean assignsIds, boolean hasSleepHook) {
  /// Upstream Kubernetes, 1.30 or newer.
  public static final Platform UPSTREAM = new Platform(false, true);
}
