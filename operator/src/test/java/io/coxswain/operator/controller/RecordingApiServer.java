package io.coxswain.operator.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.coxswain.operator.DirectClient;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An API server that stores StoreClusters as they come, takes every other write without keeping it, and
/// notes which rights each request would need.
public final class RecordingApiServer implements AutoCloseable {
  private static final Pattern PATH =
      Pattern.compile(
          "/(?:api|apis/(?<group>[^/]+))/v[^/]+(?:/namespaces/[^/]+)?/(?<resource>[^/]+)(?:/(?<name>[^/]+)(?:/(?<sub>[^/]+))?)?");
  private static final Pattern RESOURCE_VERSION = Pattern.compile("resourceVersion=(\\d+)");
  private static final String NOT_FOUND =
      "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"code\":404,\"reason\":\"NotFound\"}";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final StoredClusters clusters = new StoredClusters();
  private final Set<String> rights = new TreeSet<>();
  private final Map<String, Refusal> refusals = new ConcurrentHashMap<>();
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Map<String, String> objects = new ConcurrentHashMap<>();
  private final Map<String, Runnable> happenings = new ConcurrentHashMap<>();
  private final Map<String, List<String>> bodies = new ConcurrentHashMap<>();
  private final Map<String, BlockingQueue<String>> announcements =
      Map.of(
          "storetasks", new LinkedBlockingQueue<>(), "storebackups", new LinkedBlockingQueue<>());
  private final Map<String, Refusal> discovery = new ConcurrentHashMap<>();
  private volatile boolean populated;

  public RecordingApiServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.createContext("/apis/authorization.k8s.io/", this::review);
    server.createContext("/version", this::discover);
    server.createContext("/apis/security.openshift.io", this::discover);
    server.createContext("/openapi", this::discover);
    server.start();
  }

  /// From now on every object that is asked for exists.
  void populate() {
    populated = true;
  }

  /// From now on the API server refuses to do this.
  ///
  /// @param right `verb group/resource`, as in [#rights]
  public void refuse(String right, String message) {
    refuse(right, 403, message);
  }

  /// The same with another HTTP status: an admission webhook that can't be reached is a 500.
  void refuse(String right, int code, String message) {
    refusals.put(right, new Refusal(code, message));
  }

  /// Ends [#refuse].
  void allow(String right) {
    refusals.remove(right);
  }

  private record Refusal(int code, String message) {}

  /// From now on whoever wants to do this waits for ever.
  void leaveUnanswered(String right) {
    unanswered.add(right);
  }

  /// From now on this happens whenever somebody is about to do that.
  ///
  /// @param right as in [#refuse]
  public void before(String right, Runnable happening) {
    happenings.put(right, happening);
  }

  /// From now on this is the only object of its kind.
  void answer(String resource, String json) {
    objects.put(resource, json);
  }

  /// Sends one event to the watch of `storetasks` or `storebackups`. Lists are not affected.
  void announce(String resource, String type, String json) {
    Objects.requireNonNull(announcements.get(resource))
        .add("{\"type\":\"%s\",\"object\":%s}\n".formatted(type, json));
  }

  /// From now on these are the schemas that the API server knows, as it publishes them.
  void publish(String schemas) {
    discovers("/openapi/v3/apis/coxswain.dev/v1alpha1", 200, schemas);
  }

  /// From now on this is the response to `/version` or `/apis/security.openshift.io`, instead of 404.
  void discovers(String path, int code, String body) {
    discovery.put(path, new Refusal(code, body));
  }

  private void discover(HttpExchange exchange) throws IOException {
    try (exchange) {
      Refusal response =
          discovery.getOrDefault(exchange.getRequestURI().getPath(), new Refusal(404, NOT_FOUND));
      send(exchange, response.code(), response.message());
    }
  }

  public StoredClusters clusters() {
    return clusters;
  }

  /// Hands the requests below a path to another handler.
  public void serve(String path, HttpHandler handler) {
    server.createContext(path, handler);
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public KubernetesClient client(Interceptor... interceptors) {
    return DirectClient.open(
        new ConfigBuilder()
            .withMasterUrl(url())
            .withNamespace("demo")
            .withOnlyHttpWatches(true)
            .build(),
        interceptors);
  }

  /// `verb group/resource`, such as `patch coxswain.dev/storeclusters/status`.
  public synchronized Set<String> rights() {
    return new TreeSet<>(rights);
  }

  /// What was sent with every request of a kind, the oldest first.
  ///
  /// @param right as in [#refuse]
  List<String> sent(String right) {
    return bodies.getOrDefault(right, List.of());
  }

  private void answer(HttpExchange exchange) throws IOException {
    String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
    if (!path.matches()) {
      throw new IllegalStateException("unexpected request for " + exchange.getRequestURI());
    }
    if ("websocket".equalsIgnoreCase(exchange.getRequestHeaders().getFirst("Upgrade"))) {
      // The client then falls back to an HTTP watch.
      try (exchange) {
        send(exchange, 200, "{}");
      }
      return;
    }
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    boolean watched = query.contains("watch=true");
    String verb = watched ? "watch" : verb(exchange.getRequestMethod(), path.group("name") != null);
    String right = note(verb, path);
    bodies.computeIfAbsent(right, _ -> new CopyOnWriteArrayList<>()).add(sent);
    if (unanswered.contains(right)) {
      awaitClose();
      return;
    }
    Refusal refusal = refusals.get(right);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    try (OutputStream out = exchange.getResponseBody()) {
      if (watched) {
        exchange.sendResponseHeaders(200, 0);
        watch(path, query, out);
        return;
      }
      if (refusal != null) {
        send(
            exchange,
            refusal.code(),
            "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"code\":%d,\"message\":\"%s\"}"
                .formatted(refusal.code(), refusal.message()));
        return;
      }
      Optional<String> body =
          path.group("resource").equals("storeclusters")
              ? cluster(verb, path, sent)
              : other(verb, path, sent);
      send(exchange, body.isPresent() ? 200 : 404, body.orElse(NOT_FOUND));
    }
  }

  private void awaitClose() {
    try {
      closed.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /// Whether the operator has a right: it lacks what is refused with 403.
  private void review(HttpExchange exchange) throws IOException {
    ObjectNode question = (ObjectNode) JSON.readTree(exchange.getRequestBody());
    JsonNode asked = question.at("/spec/resourceAttributes");
    String right =
        "%s %s/%s"
            .formatted(
                asked.path("verb").asText(),
                asked.path("group").asText(),
                asked.path("resource").asText());
    Refusal refusal = refusals.get(right);
    question.putObject("status").put("allowed", refusal == null || refusal.code() != 403);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    try (exchange) {
      send(exchange, 201, question.toString());
    }
  }

  private static void send(HttpExchange exchange, int code, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private void watch(Matcher path, String query, OutputStream out) throws IOException {
    BlockingQueue<String> events = announcements.get(path.group("resource"));
    if (events != null) {
      relay(path.group("resource"), events, out);
      return;
    }
    // Nothing ever happens to the others.
    boolean clustersAsked = path.group("resource").equals("storeclusters");
    Matcher version = RESOURCE_VERSION.matcher(query);
    int after = version.find() ? Integer.parseInt(version.group(1)) : 0;
    clusters.watch(clustersAsked ? after : Integer.MAX_VALUE, out);
  }

  /// Starts with a bookmark, because the client counts an HTTP watch as established only after its first event.
  private void relay(String resource, BlockingQueue<String> events, OutputStream out)
      throws IOException {
    String bookmark =
        """
        {"type":"BOOKMARK","object":{"apiVersion":"coxswain.dev/v1alpha1","kind":"%s","metadata":{"resourceVersion":"1"}}}
        """
            .formatted(resource.equals("storetasks") ? "StoreTask" : "StoreBackup");
    out.write(bookmark.getBytes(StandardCharsets.UTF_8));
    out.flush();
    try {
      while (closed.getCount() > 0) {
        String event = events.poll(1, TimeUnit.SECONDS);
        if (event != null) {
          out.write(event.getBytes(StandardCharsets.UTF_8));
          out.flush();
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<String> cluster(String verb, Matcher path, String sent) {
    if (verb.equals("patch")) {
      return clusters.patchStatus(path.group("name"), sent);
    }
    return verb.equals("list") ? Optional.of(clusters.list()) : clusters.get(path.group("name"));
  }

  private Optional<String> other(String verb, Matcher path, String sent) {
    Optional<String> stored = Optional.ofNullable(objects.get(path.group("resource")));
    return switch (verb) {
      case "list" ->
          Optional.of(
              "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[%s]}"
                  .formatted(stored.orElse("")));
      case "get" ->
          stored.or(() -> populated ? Optional.of(object(path.group("name"))) : Optional.empty());
      case "patch" -> Optional.of(object(path.group("name")));
      case "delete" ->
          Optional.of("{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Success\"}");
      default -> Optional.of(sent);
    };
  }

  private static String object(String name) {
    return "{\"metadata\":{\"name\":\"%s\",\"namespace\":\"demo\",\"resourceVersion\":\"1\"}}"
        .formatted(name);
  }

  private static String verb(String method, boolean named) {
    return switch (method) {
      case "GET" -> named ? "get" : "list";
      case "POST" -> "create";
      case "PATCH" -> "patch";
      case "DELETE" -> "delete";
      default -> throw new IllegalStateException("the operator never sends " + method);
    };
  }

  private synchronized String note(String verb, Matcher path) {
    String group = path.group("group") == null ? "" : path.group("group");
    String sub = path.group("sub") == null ? "" : "/" + path.group("sub");
    String right = verb + " " + group + "/" + path.group("resource") + sub;
    rights.add(right);
    happenings.getOrDefault(right, () -> {}).run();
    return right;
  }

  @Override
  public void close() {
    closed.countDown();
    clusters.close();
    server.stop(0);
  }
}
