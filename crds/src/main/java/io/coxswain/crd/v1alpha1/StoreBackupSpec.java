package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;

/// A request for one backup.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "self.cluster == oldSelf.cluster", message = Messages.BACKUP_FIXED)
@RecordBuilder
public record StoreBackupSpec(
    @JsonPropertyDescription(
            "Name of the StoreCluster to back up, in the same namespace. The snapshot goes to the"
                + " storage in its spec.backup.")
        @Required
        @Size(min = 1, max = 40) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") String cluster)
    implements StoreBackupSpecBuilder.With {}
