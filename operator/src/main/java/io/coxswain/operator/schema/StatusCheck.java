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

  /// Later timestamps are rejected, because arithmetic on them could overflow.
  private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");

  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{1,16}");

  private final List<String> dropped = new ArrayList<>();

  private StatusCheck() {}

  /// Prunes a StoreCluster's status, and returns a message for each removed part.
  static List<String> prune(ClusterNames names, ObjectNode status) {
    StatusCheck check = new StatusCheck();
    check.dropped.addAll(SchemaCheck.prune(SchemaCheck.CLUSTER, "status", status));
    check.complete("status", StoreClusterStatus.class, status);
    Predicate<JsonNode> ours = pod -> names.ordinal(pod.asText()).isPresent();
    check.keep(status, "clusterId", id -> CLUSTER_ID.matcher(id.asText()).matches());
    // Keep all initial members or none, because a partial list would bootstrap a different cluster.
    check.keep(status, "genesis", pods -> !pods.isEmpty() && pods.valueStream().allMatch(ours));
    check.keep(status, "operation", operation -> ours.test(operation.path("member")));
    if (status.get("members") instanceof ArrayNode members) {
      check.keepEach("status.members", members, member -> ours.test(member.path("name")));
    }
    return List.copyOf(check.dropped);
  }

  /// Prunes a StoreBackup's status, without reporting what was removed.
  static void pruneBackup(ObjectNode status) {
    var _ = SchemaCheck.prune(SchemaCheck.BACKUP, "status", status);
    var _ = new StatusCheck().complete("status", StoreBackupStatus.class, status);
  }

  private void keep(ObjectNode json, String name, Predicate<JsonNode> sound) {
    JsonNode value = json.get(name);
    if (value != null && !sound.test(value)) {
      json.remove(name);
      dropped.add("status.%s is invalid".formatted(name));
    }
  }

  private void keepEach(String path, ArrayNode list, Predicate<JsonNode> sound) {
    for (int i = list.size() - 1; i >= 0; i--) {
      if (!sound.test(list.get(i))) {
        list.remove(i);
        dropped.add("%s[%d] is invalid".formatted(path, i));
      }
    }
  }

  /// Removes an object's invalid fields, and returns whether all required components of its record
  /// remain.
  private boolean complete(String path, Class<?> type, ObjectNode json) {
    boolean complete = true;
    for (RecordComponent component : type.getRecordComponents()) {
      String name = component.getName();
      JsonNode value = json.get(name);
      if (value != null && !sound(path + "." + name, component, value)) {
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

  private boolean sound(String path, RecordComponent component, JsonNode value) {
    Class<?> type = component.getType();
    if (value instanceof ObjectNode object) {
      // An object that is not a record is a map, which the schema check has covered.
      return !type.isRecord() || complete(path, type, object);
    }
    if (value instanceof ArrayNode list) {
      Class<?> element = element(component);
      if (element.isRecord()) {
        keepEach(
            path,
            list,
            item -> item instanceof ObjectNode object && complete(path, element, object));
      }
      return true;
    }
    boolean count = type == int.class || type == Integer.class;
    return (!count || (value.canConvertToInt() && value.asInt() >= 0))
        && (!TIMES.contains(component.getName()) || isTime(value.asText()));
  }

  private static Class<?> element(RecordComponent list) {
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
