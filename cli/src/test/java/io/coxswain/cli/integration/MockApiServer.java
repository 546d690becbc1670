package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A Kubernetes API server on loopback with what the command line uses: get, list, create, delete, dry-run patch, pod logs, exec and port forwarding.
/// It has no validation, defaults or controllers.
final class MockApiServer implements AutoCloseable {
  private static final Pattern PATH =
      Pattern.compile(
          "/(?:api|apis/[^/]+)/v[^/]+(?:/namespaces/(?<namespace>[^/]+))?/(?<resource>[^/]+)(?:/(?<name>[^/]+)(?:/(?<sub>[^/]+))?)?");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Map<Key, ObjectNode> objects = new LinkedHashMap<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Integer> failures = new HashMap<>();
  private final Queue<JsonNode> statuses = new ArrayDeque<>();
  private final List<Write> writes = new ArrayList<>();
  private final Channel server;
  final MockExec exec = new MockExec();
  private Consumer<Write> reaction = _ -> {};

  private record Key(String resource, @Nullable String namespace, String name) {}

  /// A request that would change an object.
  record Write(String method, String path, boolean dryRun, JsonNode body) {}

  private record Response(int code, String body) {}

  MockApiServer() {
    server =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            new HttpServerCodec(),
                            new HttpObjectAggregator(1 << 20),
                            new Handler());
                  }
                })
            .bind("127.0.0.1", 0)
            .syncUninterruptibly()
            .channel();
  }

  static JsonNode yaml(String text) {
    return YAML.unmarshal(text, JsonNode.class);
  }

  /// Writes a kubeconfig whose only context is this server.
  Path kubeconfig(Path directory, String namespace) throws IOException {
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: mock
        clusters: [{name: mock, cluster: {server: "http://127.0.0.1:%d"}}]
        contexts: [{name: mock, context: {cluster: mock, user: mock, namespace: %s}}]
        users: [{name: mock, user: {token: mock}}]
        """
            .formatted(((InetSocketAddress) server.localAddress()).getPort(), namespace));
  }

  /// Stores an object, or merges it into the stored one of that kind and name.
  synchronized void apply(String manifest) {
    JsonNode object = yaml(manifest);
    Key key =
        new Key(
            object.path("kind").asText().toLowerCase(Locale.ROOT) + "s",
            object.at("/metadata/namespace").asText(),
            object.at("/metadata/name").asText());
    objects.put(
        key, merged(objects.getOrDefault(key, JsonNodeFactory.instance.objectNode()), object));
  }

  /// Forwards a pod's client port to a port on loopback.
  synchronized void forward(String pod, int port) {
    ports.put(pod, port);
  }

  /// Fails all requests for a resource, such as `secrets` or `pods/portforward`, with an HTTP status.
  synchronized void fail(String resource, int code) {
    failures.put(resource, code);
  }

  /// Plays the operator: each read of a created object returns the next of these statuses, and then stays at the last.
  synchronized void reportStatuses(String... manifests) {
    Stream.of(manifests).map(MockApiServer::yaml).forEach(statuses::add);
  }

  /// Plays a controller that reacts to each write at once.
  synchronized void onWrite(Consumer<Write> controller) {
    reaction = controller;
  }

  synchronized List<Write> writes() {
    return List.copyOf(writes);
  }

  private final class Handler extends SimpleChannelInboundHandler<FullHttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      QueryStringDecoder uri = new QueryStringDecoder(request.uri());
      Matcher path = PATH.matcher(uri.path());
      Response response;
      synchronized (MockApiServer.this) {
        if (!path.matches()) {
          response = failure(404, "unknown path " + uri.path());
        } else if (failures.containsKey(resource(path))) {
          response =
              failure(
                  requireNonNull(failures.get(resource(path))), resource(path) + " is not allowed");
        } else if (resource(path).equals("pods/portforward")) {
          PortForward.open(context, request, requireNonNull(ports.get(path.group("name"))));
          return;
        } else if (resource(path).equals("pods/exec")) {
          exec.open(context, request);
          return;
        } else if (request.method().equals(HttpMethod.GET)) {
          response = read(path, uri);
        } else {
          JsonNode body = yaml(request.content().toString(UTF_8));
          boolean dryRun = uri.parameters().containsKey("dryRun");
          response = write(path, new Write(request.method().name(), uri.path(), dryRun, body));
        }
      }
      FullHttpResponse http =
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1,
              HttpResponseStatus.valueOf(response.code()),
              Unpooled.copiedBuffer(response.body(), UTF_8));
      HttpUtil.setContentLength(http, http.content().readableBytes());
      var _ = context.writeAndFlush(http);
    }
  }

  private static String resource(Matcher path) {
    return path.group("resource") + (path.group("sub") == null ? "" : "/" + path.group("sub"));
  }

  private static Key key(Matcher path, String name) {
    return new Key(path.group("resource"), path.group("namespace"), name);
  }

  private Response read(Matcher path, QueryStringDecoder uri) {
    String name = path.group("name");
    if (name == null) {
      return list(path, uri);
    }
    ObjectNode object = objects.get(key(path, name));
    if (object == null) {
      return failure(404, name + " not found");
    }
    if (resource(path).equals("pods/log")) {
      return new Response(200, "a log line of " + name);
    }
    if (object.path("metadata").has("generateName") && !statuses.isEmpty()) {
      object.set("status", statuses.remove());
    }
    return new Response(200, object.toString());
  }

  private Response list(Matcher path, QueryStringDecoder uri) {
    ObjectNode list = (ObjectNode) yaml("metadata: {resourceVersion: '1'}");
    ArrayNode items = list.putArray("items");
    String namespace = path.group("namespace");
    objects.forEach((key, object) -> {
      if (key.resource().equals(path.group("resource"))
          && (namespace == null || namespace.equals(key.namespace()))
          && selects(uri, "labelSelector", label -> object.at("/metadata/labels").path(label))
          && selects(uri, "fieldSelector", field -> object.at("/" + field.replace('.', '/')))) {
        items.add(object);
      }
    });
    return new Response(200, list.toString());
  }

  /// Supports the terms `name=value` and `!name`.
  private static boolean selects(
      QueryStringDecoder uri, String selector, Function<String, JsonNode> values) {
    return uri.parameters().getOrDefault(selector, List.of()).stream()
        .flatMap(terms -> Stream.of(terms.split(",", -1)))
        .map(term -> term.split("=", 2))
        .allMatch(term ->
            term[0].startsWith("!")
                ? values.apply(term[0].substring(1)).isMissingNode()
                : values.apply(term[0]).asText().equals(term[1]));
  }

  private Response write(Matcher path, Write write) {
    ObjectNode object = (ObjectNode) write.body().deepCopy();
    if (path.group("resource").equals("selfsubjectaccessreviews")) {
      // Without permission to watch nodes, the planner needs no watch.
      object.putObject("status").put("allowed", false);
      return new Response(201, object.toString());
    }
    writes.add(write);
    reaction.accept(write);
    if (write.method().equals("DELETE")) {
      return new Response(200, String.valueOf(objects.remove(key(path, path.group("name")))));
    }
    if (write.method().equals("PATCH")) {
      JsonNode present = requireNonNull(objects.get(key(path, path.group("name"))));
      return new Response(200, merged(present, object).toString());
    }
    ObjectNode metadata = object.withObjectProperty("metadata");
    if (metadata.has("generateName")) {
      metadata.put("name", metadata.path("generateName").asText() + "x7k2p");
    }
    metadata.put("namespace", path.group("namespace")).put("uid", "created").put("generation", 1);
    if (!write.dryRun()) {
      objects.put(key(path, metadata.path("name").asText()), object);
    }
    return new Response(201, object.toString());
  }

  /// A JSON merge patch (RFC 7386).
  private static ObjectNode merged(JsonNode target, JsonNode patch) {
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

  private static Response failure(int code, String message) {
    ObjectNode status = (ObjectNode) yaml("apiVersion: v1\nkind: Status\nstatus: Failure");
    return new Response(code, status.put("code", code).put("message", message).toString());
  }

  @Override
  public void close() {
    var _ = loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
