package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.harness.RealEtcd;
import io.coxswain.server.frontend.gateway.json.JsonPaths;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Plays steps at one side, and tells what came of each without what belongs to one run.
final class Player implements AutoCloseable {
  private static final Pattern JSON_NAME = Pattern.compile("\"\\w+\":");
  private static final Pattern PRINTED_ID =
      Pattern.compile("(?i)(\"(cluster_?id|member_?id|raft_?term)\" ?: ?)\\w+");
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String url;
  private final Metadata headers = new Metadata();
  private final ManagedChannel channel;
  private final Map<String, String> tokens;
  private final List<OpenWatch> watches = new ArrayList<>();

  /// @param authenticated whether root and ann are to log in
  Player(String url, boolean authenticated) {
    this.url = url;
    this.channel = Sides.channel(url, headers);
    this.tokens =
        authenticated
            ? Map.of(
                "root",
                AuthOracleIT.logIn(channel, "root"),
                "ann",
                AuthOracleIT.logIn(channel, "ann"))
            : Map.of();
  }

  String play(Step step) throws Exception {
    return switch (step) {
      // An etcd that has just started still tells the storage version 3.5.
      case Step.Call call -> answer(call).replaceFirst("storageVersion: \\S+", "");
      case Step.Watch(var request, String user) -> {
        speakAs(user);
        watches.add(new OpenWatch(channel, request));
        yield "";
      }
      case Step.EndWatches() -> endWatches();
      case Step.Etcdctl command -> printed(command);
    };
  }

  private String answer(Step.Call call) throws Exception {
    Message request =
        call.request() instanceof AlarmRequest alarm
            ? alarm.toBuilder().setMemberID(header().getMemberId()).build()
            : call.request();
    speakAs(call.user());
    if (call.json()) {
      return post(call.method(), request, call.user());
    }
    return call.method().getType() == MethodDescriptor.MethodType.UNARY
        ? Sides.answer(channel, call.method(), request)
        : streamed(call.method(), request);
  }

  /// The answers as one: how a range is cut into chunks is left to the server.
  private String streamed(MethodDescriptor<Message, Message> method, Message request)
      throws InterruptedException {
    BlockingClientCall<Message, Message> stream =
        ClientCalls.blockingBidiStreamingCall(
            channel,
            method.toBuilder().setType(MethodDescriptor.MethodType.BIDI_STREAMING).build(),
            CallOptions.DEFAULT.withDeadlineAfter(Sides.PATIENCE_SECONDS, TimeUnit.SECONDS));
    Message.Builder all = emptyAnswer(method);
    try {
      stream.write(request);
      stream.halfClose();
      while (stream.hasNext()) {
        all.mergeFrom(stream.read());
      }
      return Canonical.text(all.build());
    } catch (StatusException refused) {
      return Sides.describe(refused.getStatus());
    }
  }

  /// The answer, and the names that it was written with.
  private String post(MethodDescriptor<Message, Message> method, Message body, String user)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + JsonPaths.of(method)))
            .timeout(Duration.ofSeconds(Sides.PATIENCE_SECONDS))
            .POST(HttpRequest.BodyPublishers.ofString(JsonFormat.printer().print(body)));
    Optional.ofNullable(tokens.get(user))
        .ifPresent(token -> request.header("authorization", token));
    HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      return answer.statusCode() + answer.body().replace(", \"", ",\"");
    }
    Message.Builder message = emptyAnswer(method);
    JsonFormat.parser().merge(answer.body(), message);
    return Canonical.text(message.build())
        + JSON_NAME
            .matcher(answer.body())
            .results()
            .map(MatchResult::group)
            .filter(name -> !name.equals("\"lease\":")) // see Canonical
            .distinct()
            .sorted()
            .toList();
  }

  private String endWatches() throws Exception {
    long revision = header().getRevision();
    List<String> heard = new ArrayList<>();
    for (OpenWatch watch : watches) {
      heard.add(watch.end(revision));
    }
    watches.clear();
    return String.join("\n", heard);
  }

  /// With the exit code, and without the lines of the client's own log.
  private String printed(Step.Etcdctl command) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            List.of(
                RealEtcd.program().resolveSibling("etcdctl").toString(),
                "--endpoints=" + url,
                "--dial-timeout=%ds".formatted(Sides.PATIENCE_SECONDS),
                "--command-timeout=%ds".formatted(Sides.PATIENCE_SECONDS)));
    Optional.ofNullable(tokens.get(command.user()))
        .ifPresent(token -> words.add("--auth-jwt-token=" + token));
    words.addAll(command.words());
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(command.input().getBytes(UTF_8));
    }
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (words.contains("--keys-only")) {
      text = text.replaceAll(",\"lease\":-?\\d+|\"Lease\" : \\S+", "");
    }
    return process.waitFor()
        + " "
        + PRINTED_ID.matcher(text).replaceAll("$1").replaceAll("\\{\"level\":.*\n", "");
  }

  private ResponseHeader header() {
    speakAs("root");
    return Sides.call(
            channel, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
        .getHeader();
  }

  private void speakAs(String user) {
    Sides.setToken(headers, tokens.get(user));
  }

  private static Message.Builder emptyAnswer(MethodDescriptor<Message, Message> method) {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<Message>) method.getResponseMarshaller();
    return Objects.requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
