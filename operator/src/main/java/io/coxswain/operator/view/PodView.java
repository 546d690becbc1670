package io.coxswain.operator.view;

import java.util.Optional;

/// One of the cluster's pods. "Its container" is Coxswain's [OwnContainer], never a sidecar.
///
/// @param node where it is; empty until it has a place
/// @param address its IP; empty until it has one
/// @param running its container runs
/// @param ready the whole pod is Ready, as Services and the PodDisruptionBudget see it
/// @param deleting it is being deleted
/// @param restarts how often its container was started again
/// @param lastError what its container last said when it ended
/// @param template what it was made from
public record PodView(
    String name,
    String uid,
    Optional<String> node,
    Optional<String> address,
    boolean running,
    boolean ready,
    boolean deleting,
    int restarts,
    Optional<String> lastError,
    TemplateMark template) {}
