package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Additional metadata for a Secret that the operator writes.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record SecretTemplateSpec(
    @JsonPropertyDescription("Additional labels. The operator's own labels take precedence.")
        @Nullable Map<String, String> labels,
    @JsonPropertyDescription("Additional annotations.") @Nullable Map<String, String> annotations)
    implements SecretTemplateSpecBuilder.With {}
