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

/// Takes out of a status whatever nobody can go by: another operator's words, a half of something, a time
/// that is none. The rest is as sound as the records of the model promise.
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

  /// A later one can't be reckoned with.
  private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");

  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{1,16}");

  private final List<String> dropped = new ArrayList<>();

  private StatusCheck() {}

  /// Answers what was taken out.
  static List<String> prune(ClusterNames names, ObjectNode status) {
    StatusCheck check = new StatusCheck();
    check.dropped.addAll(SchemaCheck.prune(SchemaCheck.CLUSTER, "status", status));
    check.complete("status", StoreClusterStatus.class, status);
    Predicate<JsonNode> ours = pod -> names.ordinal(pod.asText()).isPresent();
    check.keep(status, "clusterId", id -> CLUSTER_ID.matcher(id.asText()).matches());
    // Half a list of first members would be another birth.
    check.keep(status, "genesis", pods -> !pods.isEmpty() && pods.valueStream().allMatch(ours));
    check.keep(status, "operation", operation -> ours.test(operation.path("member")));
    if (status.get("members") instanceof ArrayNode members) {
      check.keepEach("status.members", members, member -> ours.test(member.path("name")));
    }
    return List.copyOf(check.dropped);
  }

  /// The same for a StoreBackup, of which nobody is told.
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

  /// Whether an object has all that its record can't do without, once its unsound parts are gone.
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
      // Else it is a map, which the schema has checked.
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
