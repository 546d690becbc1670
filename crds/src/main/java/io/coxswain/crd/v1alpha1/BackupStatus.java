package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// The backups of a cluster, as its agent has last told of them.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStatus(
    @JsonPropertyDescription("Where they lie.") @Size(max = 512) @Nullable String location,
    @JsonPropertyDescription("How many are verified.") @Nullable Integer snapshots,
    @JsonPropertyDescription("The earliest moment that can be restored.") @Size(max = 32) @Nullable String oldestAt,
    @JsonPropertyDescription("When the newest snapshot was taken.") @Size(max = 32) @Nullable String newestAt) {}
