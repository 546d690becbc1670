package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.view.TaskView;
import org.jspecify.annotations.Nullable;

/// The desired status of a StoreTask.
///
/// @param begun the state recorded when the task started; null if it has not started
/// @param message the result, the reason for waiting, or advice for the user
public record TaskStatusUpdate(TaskView task, Phase phase, @Nullable Begun begun, String message) {}
