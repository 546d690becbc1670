package io.coxswain.operator.apiserver;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.operator.DirectClient;
import io.coxswain.operator.apiserver.ObjectStore.ObjectKey;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A Kubernetes API server on loopback, without validation, defaults or controllers.
///
/// The test decides which objects exist. The server records every write, but applies only deletions,
/// status patches and creations with `generateName`. A `right` is an RBAC permission in the form
/// `verb group/resource`, such as `patch coxswain.dev/storeclusters/status`.
public final class RecordingApiServer implements AutoCloseable {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  public final MockExec exec = new MockExec();
  private final ObjectStore store = new ObjectStore();
  private final Map<String, JsonNode> stubs = new ConcurrentHashMap<>();
  private final Map<String, Function<Request, Response>> handlers = new ConcurrentHashMap<>();
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();
  private final Map<String, Runnable> hooks = new ConcurrentHashMap<>();
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();

  /// By right, or by resource for all verbs.
  private final Map<String, Refusal> refusals = new ConcurrentHashMap<>();

  private final Queue<JsonNode> statuses = new ConcurrentLinkedQueue<>();
  private final Map<String, List<String>> bodies = new ConcurrentHashMap<>();
  private final List<Request> writes = new CopyOnWriteArrayList<>();
  private volatile Consumer<Request> reaction = _ -> {};
  private volatile boolean populated;
  private final HttpListener listener = new HttpListener(this::respond);

  private record Refusal(int code, String message) {}

  /// Parses YAML or JSON.
  public static JsonNode yaml(String text) {
    return YAML.unmarshal(text, JsonNode.class);
  }

  public String url() {
    return listener.url();
  }

  public KubernetesClient client(Interceptor... interceptors) {
    Config config = new ConfigBuilder().withMasterUrl(url()).withNamespace("demo").build();
    return DirectClient.open(config, interceptors);
  }

  /// Writes a kubeconfig whose only context is this server.
  public Path kubeconfig(Path directory, String namespace) throws IOException {
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: mock
        clusters: [{name: mock, cluster: {server: "%s"}}]
        contexts: [{name: mock, context: {cluster: mock, user: mock, namespace: %s}}]
        users: [{name: mock, user: {token: mock}}]
        """
            .formatted(url(), namespace));
  }

  public StoredClusters clusters() {
    return new StoredClusters(store);
  }

  /// Stores an object, or merges it into the stored one of that kind and name.
  public void apply(String manifest) {
    JsonNode object = yaml(manifest);
    ObjectKey key =
        new ObjectKey(
            object.path("kind").asText().toLowerCase(Locale.ROOT) + "s",
            object.at("/metadata/namespace").asText(),
            object.at("/metadata/name").asText());
    store.put(
        key,
        ObjectStore.merged(store.get(key).orElseGet(JsonNodeFactory.instance::objectNode), object));
  }

  /// Returns this object for every get and list of a resource, whatever the name or selector.
  public void answer(String resource, String json) {
    stubs.put(resource, yaml(json));
  }

  /// Returns an empty object instead of 404 for every get.
  public void populate() {
    populated = true;
  }

  /// Sends one event to the watches of a resource. Lists are not affected.
  public void announce(String resource, String type, String json) {
    store.announce(resource, type, json);
  }

  /// Each read of a created object returns the next of these statuses, and then stays at the last.
  public void reportStatuses(String... manifests) {
    Stream.of(manifests).map(RecordingApiServer::yaml).forEach(statuses::add);
  }

  /// Forwards a pod's client port to a port on loopback.
  public void forward(String pod, int port) {
    ports.put(pod, port);
  }

  /// Passes the requests with a path prefix to a handler, without recording them.
  public void serve(String prefix, Function<Request, Response> handler) {
    handlers.put(prefix, handler);
  }

  /// Sets the OpenAPI document of Coxswain's CRDs.
  public void publish(String schemas) {
    serve("/openapi/v3/apis/coxswain.dev/v1alpha1", _ -> Response.of(200, schemas));
  }

  /// Rejects the requests with 403, and denies the right in access reviews.
  public void refuse(String right, String message) {
    refuse(right, 403, message);
  }

  public void refuse(String right, int code, String message) {
    refusals.put(right, new Refusal(code, message));
  }

  /// Fails all requests for a resource, such as `secrets` or `pods/portforward`.
  public void fail(String resource, int code) {
    refuse(resource, code, resource + " is not allowed");
  }

  /// Ends [#refuse].
  public void allow(String right) {
    refusals.remove(right);
  }

  public void leaveUnanswered(String right) {
    unanswered.add(right);
  }

  /// Runs a hook before each such request. The hook may block.
  public void before(String right, Runnable hook) {
    hooks.put(right, hook);
  }

  /// Calls a controller before each accepted write.
  public void onWrite(Consumer<Request> controller) {
    reaction = controller;
  }

  /// The rights that the requests so far needed.
  public Set<String> rights() {
    return new TreeSet<>(bodies.keySet());
  }

  /// The bodies of all such requests, including rejected ones, the oldest first.
  public List<String> sent(String right) {
    return bodies.getOrDefault(right, List.of());
  }

  /// The accepted writes, the oldest first.
  public List<Request> writes() {
    return List.copyOf(writes);
  }

  private Response respond(Request request) {
    for (var handler : handlers.entrySet()) {
      if (request.path().startsWith(handler.getKey())) {
        return handler.getValue().apply(request);
      }
    }
    if (request.resource().isEmpty()) {
      return Response.failure(404, "unknown path " + request.path());
    }
    if (request.resource().equals("selfsubjectaccessreviews")) {
      return review((ObjectNode) request.json());
    }
    String right = request.right();
    bodies.computeIfAbsent(right, _ -> new CopyOnWriteArrayList<>()).add(request.body());
    hooks.getOrDefault(right, () -> {}).run();
    if (unanswered.contains(right)) {
      return Response.NONE;
    }
    Refusal refusal = refusals.get(refusals.containsKey(right) ? right : request.resource());
    if (refusal != null) {
      return Response.failure(refusal.code(), refusal.message());
    }
    return switch (request.verb()) {
      case "get" -> get(request);
      case "list" -> list(request);
      case "watch" -> store.watch(request);
      default -> write(request);
    };
  }

  private Response review(ObjectNode review) {
    Function<String, String> field = name -> review.at("/spec/resourceAttributes/" + name).asText();
    String right = field.apply("verb") + " " + field.apply("group") + "/" + field.apply("resource");
    Refusal refusal = refusals.get(right);
    review.putObject("status").put("allowed", refusal == null || refusal.code() != 403);
    return Response.of(201, review.toString());
  }

  private Response get(Request request) {
    ObjectKey key = request.key();
    return switch (request.resource()) {
      case "pods/exec" -> exec::open;
      case "pods/portforward" -> PortForward.to(requireNonNull(ports.get(key.name())));
      case "pods/log" -> found(key, find(key).map(_ -> "a log line of " + key.name()));
      default -> {
        boolean created = store.get(key).filter(RecordingApiServer::hasGeneratedName).isPresent();
        JsonNode status = created ? statuses.poll() : null;
        yield status == null ? found(key, find(key)) : setStatus(key, status);
      }
    };
  }

  private Response list(Request request) {
    ObjectNode list = store.list(request);
    JsonNode stub = stubs.get(request.resource());
    if (stub != null) {
      list.putArray("items").add(stub);
    }
    return Response.of(200, list.toString());
  }

  private Response write(Request request) {
    writes.add(request);
    reaction.accept(request);
    ObjectKey key = request.key();
    JsonNode body = request.json();
    return switch (request.verb()) {
      case "create" -> create(key, (ObjectNode) body, request.dryRun());
      case "delete" -> {
        store.delete(key);
        yield Response.of(200, yaml("apiVersion: v1\nkind: Status\nstatus: Success").toString());
      }
      case "patch" -> {
        if (request.resource().endsWith("/status")) {
          yield setStatus(key, body.get("status"));
        }
        Optional<JsonNode> patched = store.get(key).map(old -> ObjectStore.merged(old, body));
        yield Response.of(200, patched.orElseGet(() -> emptyObject(key)).toString());
      }
      default -> Response.failure(405, request.method() + " is not supported");
    };
  }

  private Response create(ObjectKey scope, ObjectNode object, boolean dryRun) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    metadata.put("namespace", scope.namespace()).put("uid", "created").put("generation", 1);
    if (hasGeneratedName(object)) {
      String name = metadata.path("generateName").asText() + "x7k2p";
      metadata.put("name", name);
      if (!dryRun) {
        store.put(new ObjectKey(scope.resource(), scope.namespace(), name), object);
      }
    }
    return Response.of(201, object.toString());
  }

  private Response setStatus(ObjectKey key, JsonNode status) {
    store.update(key, object -> object.set("status", status));
    return found(key, find(key));
  }

  private Optional<JsonNode> find(ObjectKey key) {
    return Optional.ofNullable(stubs.get(key.resource()))
        .or(() -> store.get(key))
        .or(() -> populated ? Optional.of(emptyObject(key)) : Optional.empty());
  }

  private static Response found(ObjectKey key, Optional<?> body) {
    return body.map(present -> Response.of(200, present.toString()))
        .orElseGet(() -> Response.failure(404, key.name() + " not found"));
  }

  private static boolean hasGeneratedName(JsonNode object) {
    return object.path("metadata").has("generateName");
  }

  private static JsonNode emptyObject(ObjectKey key) {
    return yaml(
        "metadata: {name: '%s', namespace: '%s', resourceVersion: '1'}"
            .formatted(key.name(), key.namespace()));
  }

  @Override
  public void close() {
    listener.close();
  }
}
