package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The cluster's feature level, and the progress towards the next one.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record FeatureLevelStatus(
    @JsonPropertyDescription("The feature level in force.") @Nullable Integer current,
    @JsonPropertyDescription("The highest feature level that all members support.")
        @Nullable Integer supported,
    @JsonPropertyDescription(
            "The start of the soak time: when all members first ran the target image and supported"
                + " a higher level than the current one.")
        @Size(max = 40) @Nullable String supportedSince,
    @JsonPropertyDescription(
            "The end of the soak time. From then on, the operator raises the level as soon as all"
                + " members are healthy.")
        @Size(max = 40) @Nullable String raiseAt,
    @JsonPropertyDescription(
            "True if the operator is about to raise the level or may have done so. Recorded before"
                + " the request is sent.")
        @Nullable Boolean raising,
    @JsonPropertyDescription("When the supported level will be put in force, or what prevents it.")
        @Size(max = 512) @Nullable String message)
    implements FeatureLevelStatusBuilder.With {}
