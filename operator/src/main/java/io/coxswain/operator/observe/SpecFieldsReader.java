package io.coxswain.operator.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.coxswain.operator.schema.CrdCheck;
import io.coxswain.operator.schema.PruningCheck;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SpecFields;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/// Reads the [SpecFields] that the peer Service records, and compares the spec with them.
final class SpecFieldsReader {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final KubernetesClient client;

  SpecFieldsReader(KubernetesClient client) {
    this.client = client;
  }

  SpecFields read(
      ClusterNames names, UntypedStoreCluster cluster, KubernetesReader.FetchedObjects read) {
    String unreadable = read.unreadable().get(new ObjectView.Key("Service", names.peerService()));
    if (unreadable != null && wasPruned(cluster)) {
      throw new KubernetesClientException(unreadable);
    }
    SpecFields recorded =
        read.others().stream()
            .filter(object -> isPeerService(names, object))
            .filter(service ->
                Views.controllerUid(service).equals(Optional.of(cluster.getMetadata().getUid())))
            .findFirst()
            .flatMap(service ->
                Views.mapValue(
                    service.getMetadata().getAnnotations(), ClusterNames.SPEC_FIELDS_ANNOTATION))
            .flatMap(SpecFieldsReader::parse)
            .orElse(SpecFields.NONE);
    return PruningCheck.compare(recorded, cluster, () -> CrdCheck.unknownFields(client));
  }

  /// Whether the status reports that an older CRD has pruned spec fields. The peer Service holds
  /// the list of those fields, so the reconcile must then fail if that Service is unreadable.
  /// Otherwise the operator would act on the pruned spec.
  private static boolean wasPruned(UntypedStoreCluster cluster) {
    return cluster.getStatus() != null
        && cluster
            .getStatus()
            .path("conditions")
            .findValuesAsText("reason")
            .contains("FieldsPruned");
  }

  private static boolean isPeerService(ClusterNames names, HasMetadata object) {
    return object.getKind().equals("Service")
        && object.getMetadata().getName().equals(names.peerService());
  }

  /// Parses the annotation. Invalid JSON counts as absent, because anyone can edit an annotation.
  private static Optional<SpecFields> parse(String json) {
    try {
      return Optional.ofNullable(JSON.readValue(json, SpecFields.class));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }
}
