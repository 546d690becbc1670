package io.coxswain.operator.apiserver;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An HTTP request to the [RecordingApiServer].
public record Request(String method, String path, Map<String, List<String>> query, String body) {
  private static final Pattern PATH =
      Pattern.compile(
          "/(?:api|apis/(?<group>[^/]+))/v[^/]+(?:/namespaces/(?<namespace>[^/]+))?/(?<resource>[^/]+)(?:/(?<name>[^/]+)(?<sub>/[^/]+)?)?");

  public boolean dryRun() {
    return query.containsKey("dryRun");
  }

  public JsonNode json() {
    return yaml(body.isEmpty() ? "{}" : body);
  }

  /// Such as `pods` or `pods/exec`. Empty if the path names no resource.
  String resource() {
    return part("resource") + part("sub");
  }

  ObjectStore.ObjectKey key() {
    return new ObjectStore.ObjectKey(part("resource"), part("namespace"), part("name"));
  }

  String verb() {
    return switch (method) {
      case "GET" -> query.containsKey("watch") ? "watch" : part("name").isEmpty() ? "list" : "get";
      case "POST" -> "create";
      default -> method.toLowerCase(Locale.ROOT);
    };
  }

  String right() {
    return verb() + " " + part("group") + "/" + resource();
  }

  boolean selects(JsonNode object) {
    return selects("labelSelector", label -> object.at("/metadata/labels").path(label))
        && selects("fieldSelector", field -> object.at("/" + field.replace('.', '/')));
  }

  /// Supports the terms `name=value` and `!name`.
  private boolean selects(String selector, Function<String, JsonNode> values) {
    return query.getOrDefault(selector, List.of()).stream()
        .flatMap(terms -> Stream.of(terms.split(",", -1)))
        .map(term -> term.split("=", 2))
        .allMatch(term ->
            term[0].startsWith("!")
                ? values.apply(term[0].substring(1)).isMissingNode()
                : values.apply(term[0]).asText().equals(term[1]));
  }

  private String part(String name) {
    Matcher parts = PATH.matcher(path);
    return parts.matches() ? Objects.toString(parts.group(name), "") : "";
  }
}
