package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The current leader.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record LeaderStatus(
    @JsonPropertyDescription("Name of the leader's pod.") @Size(max = 64) @Nullable String name,
    @JsonPropertyDescription("The leader's member ID, as etcdctl prints it.") @Size(max = 16) String memberId,
    @JsonPropertyDescription("The leader's Raft term.") long term,
    @JsonPropertyDescription("When the operator first observed this leader in this term.")
        @Size(max = 32) String since)
    implements LeaderStatusBuilder.With {}
