package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;

/// A member that lost its data and was replaced by a new member.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ReplacementStatus(
    @JsonPropertyDescription("Name of the replaced member's pod.") @Size(max = 64) String member,
    @JsonPropertyDescription("When the replacement started.") @Size(max = 32) String startedAt,
    @JsonPropertyDescription(
            "Why the member was replaced: an error code from docs/errors.md, NODE_GONE, or"
                + " NODE_EXCLUDED (spec.pod excludes every node that can mount its volume).")
        @Size(max = 64) String code)
    implements ReplacementStatusBuilder.With {}
