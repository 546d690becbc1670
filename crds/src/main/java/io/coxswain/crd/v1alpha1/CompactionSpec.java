package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// How much history the store keeps.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record CompactionSpec(
    @JsonPropertyDescription(
            "How long old revisions can be read and watched before they are compacted, such as 5m"
                + " or 1h30m. 0 disables automatic compaction: history then grows until a client"
                + " compacts it. Default: 5m.")
        @Size(max = 20) @ValidationRule(
            value = "self.matches('" + TimePatterns.COMPACTION_RETENTION + "')",
            message = Messages.COMPACTION_RETENTION)
        @Nullable String retention)
    implements CompactionSpecBuilder.With {}
