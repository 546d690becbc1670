package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.view.ClusterNames;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Removes the unusable parts of a status, such as enum values of another operator version,
/// incomplete objects and invalid timestamps. The rest satisfies the constraints of the model's
/// records.
final class StatusCheck {
  private static final Set<String> TIMES =
      Set.of(
          "startedAt",
          "retryAt",
          "changedAt",
          "since",
          "lastTransitionTime",
          "supportedSince",
          "raiseAt");

  /// The latest accepted timestamp. Arithmetic on later ones could overflow.
  private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");

  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{1,16}");

  private final List<String> dropped = new ArrayList<>();

  private StatusCheck() {}

  /// Prunes a StoreCluster's status, and returns a message for each removed part.
  static List<String> prune(ClusterNames names, ObjectNode status) {
    StatusCheck check = new StatusCheck();
    check.dropped.addAll(SchemaCheck.prune(SchemaCheck.CLUSTER, "status", status));
    check.pruneRecord("status", StoreClusterStatus.class, status);
    Predicate<JsonNode> isMemberPod = pod -> names.ordinal(pod.asText()).isPresent();
    check.retainIf(status, "clusterId", id -> CLUSTER_ID.matcher(id.asText()).matches());
    // Keep all initial members or none, because a partial list would bootstrap a different cluster.
    check.retainIf(
        status, "genesis", pods -> !pods.isEmpty() && pods.valueStream().allMatch(isMemberPod));
    check.retainIf(status, "operation", operation -> isMemberPod.test(operation.path("member")));
    if (status.get("members") instanceof ArrayNode members) {
      check.retainItemsIf(
          "status.members", members, member -> isMemberPod.test(member.path("name")));
    }
    return List.copyOf(check.dropped);
  }

  /// Prunes a StoreBackup's status, without reporting what was removed.
  static void pruneBackup(ObjectNode status) {
    var _ = SchemaCheck.prune(SchemaCheck.BACKUP, "status", status);
    var _ = new StatusCheck().pruneRecord("status", StoreBackupStatus.class, status);
  }

  private void retainIf(ObjectNode json, String name, Predicate<JsonNode> isValid) {
    JsonNode value = json.get(name);
    if (value != null && !isValid.test(value)) {
      json.remove(name);
      dropped.add("status.%s is invalid".formatted(name));
    }
  }

  private void retainItemsIf(String path, ArrayNode list, Predicate<JsonNode> isValid) {
    for (int i = list.size() - 1; i >= 0; i--) {
      if (!isValid.test(list.get(i))) {
        list.remove(i);
        dropped.add("%s[%d] is invalid".formatted(path, i));
      }
    }
  }

  /// Removes an object's invalid fields, and returns whether all required components of its record
  /// remain.
  private boolean pruneRecord(String path, Class<?> type, ObjectNode json) {
    boolean complete = true;
    for (RecordComponent component : type.getRecordComponents()) {
      String name = component.getName();
      JsonNode value = json.get(name);
      if (value != null && !validateAndPrune(path + "." + name, component, value)) {
        json.remove(name);
        dropped.add("%s.%s is incomplete or invalid".formatted(path, name));
      }
      boolean needed =
          !component.getType().isPrimitive()
              && !component.getAnnotatedType().isAnnotationPresent(Nullable.class);
      complete &= json.has(name) || !needed;
    }
    return complete;
  }

  private boolean validateAndPrune(String path, RecordComponent component, JsonNode value) {
    Class<?> type = component.getType();
    if (value instanceof ObjectNode object) {
      // An object that is not a record is a map, which the schema check has covered.
      return !type.isRecord() || pruneRecord(path, type, object);
    }
    if (value instanceof ArrayNode list) {
      Class<?> element = elementType(component);
      if (element.isRecord()) {
        retainItemsIf(
            path,
            list,
            item -> item instanceof ObjectNode object && pruneRecord(path, element, object));
      }
      return true;
    }
    boolean count = type == int.class || type == Integer.class;
    return (!count || (value.canConvertToInt() && value.asInt() >= 0))
        && (!TIMES.contains(component.getName()) || isTime(value.asText()));
  }

  private static Class<?> elementType(RecordComponent list) {
    return list.getGenericType() instanceof ParameterizedType generic
            && generic.getActualTypeArguments()[0] instanceof Class<?> element
        ? element
        : Object.class;
  }

  private static boolean isTime(String text) {
    try {
      return !Instant.parse(text).isAfter(LAST_TIME);
    } catch (DateTimeException none) {
      return false;
    }
  }
}
