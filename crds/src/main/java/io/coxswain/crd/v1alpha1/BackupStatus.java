package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The backups of a cluster, as last reported by its backup agent.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record BackupStatus(
    @JsonPropertyDescription("Where this cluster's backups are stored.") @Size(max = 512) @Nullable String location,
    @JsonPropertyDescription("Number of verified snapshots.") @Nullable Integer snapshots,
    @JsonPropertyDescription(
            "The earliest time that the cluster can be restored to. After a change of the"
                + " encryption key, older snapshots need the key that they were written with.")
        @Size(max = 32) @Nullable String oldestAt,
    @JsonPropertyDescription("When the newest snapshot was taken.") @Size(max = 32) @Nullable String newestAt)
    implements BackupStatusBuilder.With {}
