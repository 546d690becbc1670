package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// An ephemeral volume for the temporary files of an auxiliary pod.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "type(self.size) == int ? self.size >= 1"
            + " : isQuantity(self.size) && quantity(self.size).isGreaterThan(quantity('0'))",
    message = Messages.SCRATCH_SIZE,
    fieldPath = ".size")
@RecordBuilder
public record ScratchSpec(
    @JsonPropertyDescription("Size of the volume: three times the data, plus 1Gi.")
        @Required
        @SchemaFrom(type = Quantity.class)
        String size,
    @JsonPropertyDescription(
            "StorageClass of the volume, which must provision dynamically. Default:"
                + " storage.storageClassName.")
        @Size(max = 253) @Nullable String storageClassName)
    implements ScratchSpecBuilder.With {}
