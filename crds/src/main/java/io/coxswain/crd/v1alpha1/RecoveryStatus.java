package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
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
    @JsonPropertyDescription("When the recovery, or the StoreTask that requested it, started.")
        @Size(max = 32) String startedAt,
    @JsonPropertyDescription(
            "Names and UIDs of the other pods that may still run with the lost cluster's data. The"
                + " operator recreates them first.")
        @Nullable Map<String, String> others,
    @JsonPropertyDescription(
            "Set if the recovery follows a restore of the volumes: the UIDs of the PVCs that hold"
                + " nothing which the survivor lacks. The operator deletes each when a new member"
                + " needs its name.")
        @Size(max = 64) @Nullable List<@Size(max = 36) String> supersededVolumes)
    implements RecoveryStatusBuilder.With {}
