package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// A status condition in the standard Kubernetes form.
///
/// @param lastTransitionTime RFC 3339 in UTC and whole seconds; it changes only when `status` does
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record Condition(
    @JsonPropertyDescription("Condition type, such as Available.") @Size(min = 1, max = 64) String type,
    @JsonPropertyDescription("True, False or Unknown.") @Size(max = 7) String status,
    @JsonPropertyDescription("Machine-readable reason for the status.") @Size(max = 64) String reason,
    @JsonPropertyDescription("What happened and what to do about it.") @Size(max = 1024) String message,
    @JsonPropertyDescription("The metadata.generation that this condition is based on.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("When the status last changed.") @Size(max = 32) String lastTransitionTime)
    implements ConditionBuilder.With {}
