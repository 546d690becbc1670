package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A quorum recovery, in which one surviving member continues without the lost members.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record RecoveryStatus(
    @JsonPropertyDescription(
            "ID of the cluster that lost its quorum. Members other than the survivor cannot start"
                + " from that cluster's data again.")
        @Size(max = 16) String lostClusterId,
    @JsonPropertyDescription("Name of the pod whose data the cluster is recovered from.")
        @Size(max = 64) String survivor,
    @JsonPropertyDescription("When the StoreTask that requested the recovery started.")
        @Size(max = 32) String startedAt,
    @JsonPropertyDescription(
            "Names and UIDs of the other pods that may still run with the lost cluster's data. The"
                + " operator recreates them first.")
        @Nullable Map<String, String> others)
    implements RecoveryStatusBuilder.With {}
