package io.coxswain.operator.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The objects of a [RecordingApiServer] as unvalidated JSON, and their watch events. A stored object
/// is replaced and never modified. Each change notifies this object's monitor.
final class ObjectStore {
  private final Map<ObjectKey, ObjectNode> objects = new LinkedHashMap<>();
  private final Map<String, EventLog> logs = new HashMap<>();

  record ObjectKey(String resource, String namespace, String name) {}

  /// The events of one resource. A resourceVersion is a position in this log.
  private static final class EventLog {
    final List<String> events = new ArrayList<>();
    final List<Channel> watchers = new ArrayList<>();
    int listedVersion;
  }

  synchronized Optional<ObjectNode> get(ObjectKey key) {
    return Optional.ofNullable(objects.get(key));
  }

  synchronized void put(ObjectKey key, ObjectNode object) {
    changed(key, objects.put(key, object) == null ? "ADDED" : "MODIFIED", object);
  }

  /// Returns the changed object, or empty if it does not exist.
  synchronized Optional<ObjectNode> update(ObjectKey key, Consumer<ObjectNode> change) {
    get(key)
        .map(ObjectNode::deepCopy)
        .ifPresent(object -> {
          change.accept(object);
          put(key, object);
        });
    return get(key);
  }

  synchronized void delete(ObjectKey key) {
    get(key).ifPresent(object -> changed(key, "DELETED", object.deepCopy()));
    objects.remove(key);
  }

  synchronized ObjectNode list(Request request) {
    ObjectKey scope = request.key();
    ObjectNode list = JsonNodeFactory.instance.objectNode();
    list.putObject("metadata").put("resourceVersion", "" + log(scope.resource()).listedVersion);
    ArrayNode items = list.putArray("items");
    objects.forEach((key, object) -> {
      if (key.resource().equals(scope.resource())
          && (scope.namespace().isEmpty() || scope.namespace().equals(key.namespace()))
          && request.selects(object)) {
        items.add(object);
      }
    });
    return list;
  }

  /// Sends the events after the request's resourceVersion. Ignores the namespace and selectors.
  Response watch(Request request) {
    return (context, upgrade) -> {
      var _ =
          new WebSocketServerHandshakerFactory(upgrade.uri(), null, false)
              .newHandshaker(upgrade)
              .handshake(context.channel(), upgrade)
              .addListener(_ -> subscribe(request, context.channel()));
    };
  }

  private synchronized void subscribe(Request request, Channel watcher) {
    String after = request.query().getOrDefault("resourceVersion", List.of("0")).getFirst();
    EventLog log = log(request.resource());
    log.events.stream().skip(Long.parseLong(after)).forEach(event -> send(watcher, event));
    log.watchers.add(watcher);
  }

  synchronized void announce(String resource, String type, String json) {
    String event = "{\"type\":\"%s\",\"object\":%s}".formatted(type, json);
    log(resource).events.add(event);
    log(resource).watchers.forEach(watcher -> send(watcher, event));
  }

  private void changed(ObjectKey key, String type, ObjectNode object) {
    EventLog log = log(key.resource());
    log.listedVersion = log.events.size() + 1;
    object.withObjectProperty("metadata").put("resourceVersion", "" + log.listedVersion);
    announce(key.resource(), type, object.toString());
    notifyAll();
  }

  private EventLog log(String resource) {
    return logs.computeIfAbsent(resource, _ -> new EventLog());
  }

  private static void send(Channel watcher, String event) {
    var _ = watcher.writeAndFlush(new TextWebSocketFrame(event));
  }

  /// A JSON merge patch (RFC 7386).
  static ObjectNode merged(JsonNode target, JsonNode patch) {
    ObjectNode result =
        target instanceof ObjectNode object
            ? object.deepCopy()
            : JsonNodeFactory.instance.objectNode();
    patch.forEachEntry((name, value) -> {
      if (value.isNull()) {
        result.remove(name);
      } else {
        result.set(name, value.isObject() ? merged(result.path(name), value) : value);
      }
    });
    return result;
  }
}
