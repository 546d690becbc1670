package io.coxswain.server.oracle;

import com.google.protobuf.Message;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.SingleMember;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One member of etcd and one of ours, both fresh, that are asked the same.
final class Sides implements AutoCloseable, RandomRequests.Asked {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /// Bound of every wait; the machine may be slow.
  static final long PATIENCE_SECONDS = 30;

  /// Nothing more comes on a stream of etcd that was silent for so long.
  private static final long SILENCE_MILLIS = 400;

  /// Nothing at all comes on one that was silent for so long from the start.
  private static final long FIRST_MILLIS = 3000;

  private final SingleMember etcd;
  private final SingleMember member;
  final ManagedChannel theirs;
  final ManagedChannel ours;
  private final Metadata toThem = new Metadata();
  private final Metadata toUs = new Metadata();
  private final List<String> differences = new ArrayList<>();

  Sides(Path directory, String... flags) throws Exception {
    RealEtcd.program(); // before anything is started
    member = SingleMember.start(directory, flags);
    try {
      etcd = RealEtcd.start(directory, flags);
    } catch (Exception | Error absent) {
      member.close();
      throw absent;
    }
    theirs = channel(etcd.clientUrl(), toThem);
    ours = channel(member.clientUrl(), toUs);
  }

  String etcdLogTail() {
    return etcd.logTail();
  }

  /// etcd's client URL, then ours.
  List<String> urls() {
    return List.of(etcd.clientUrl(), member.clientUrl());
  }

  /// Who asks from now on.
  ///
  /// @param theirToken etcd's for it, and ours; null: none
  void speakAs(@Nullable String theirToken, @Nullable String ourToken) {
    setToken(toThem, theirToken);
    setToken(toUs, ourToken);
  }

  static void setToken(Metadata headers, @Nullable String token) {
    headers.discardAll(TOKEN);
    if (token != null) {
      headers.put(TOKEN, token);
    }
  }

  /// The status with which etcd answers an empty JSON request.
  int theirPost(String path) throws IOException, InterruptedException {
    return post(etcd.clientUrl() + path, toThem);
  }

  /// And we.
  int ourPost(String path) throws IOException, InterruptedException {
    return post(member.clientUrl() + path, toUs);
  }

  private static int post(String url, Metadata headers) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString("{}"));
    String token = headers.get(TOKEN);
    if (token != null) {
      request.header("authorization", token);
    }
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }

  /// Asks both the same.
  @Override
  public <Q extends Message, R extends Message> void ask(MethodDescriptor<Q, R> method, Q request) {
    ask(method, request, request);
  }

  /// Asks both something that differs, for example by a member id.
  <Q extends Message, R extends Message> void ask(MethodDescriptor<Q, R> method, Q toThem, Q toUs) {
    compare(
        method.getBareMethodName() + " " + shortened(toThem.toString()),
        answer(theirs, method, toThem),
        answer(ours, method, toUs));
  }

  /// Tells both the same on a new stream each. What etcd says until it falls silent is what we have to say.
  <Q extends Message, R extends Message> void converse(
      String title,
      MethodDescriptor<Q, R> method,
      List<Q> requests,
      Function<List<R>, String> canonical) {
    Conversation<R> them = Conversation.open(theirs, method, requests);
    Conversation<R> us = Conversation.open(ours, method, requests);
    List<R> expected = them.untilSilent();
    List<R> said = us.atLeast(expected.size());
    // On a busy machine etcd may only have paused, so a difference counts after a longer silence.
    while (!canonical.apply(expected).equals(canonical.apply(said))
        && expected.addAll(them.untilSilent())) {
      said.addAll(us.atLeast(expected.size() - said.size()));
    }
    // A stream that has ended on one side may end much later on the other.
    if (them.hasEnded() || us.hasEnded()) {
      expected.addAll(them.untilEnd());
      said.addAll(us.untilEnd());
    }
    compare(
        title,
        canonical.apply(expected) + " " + them.end(),
        canonical.apply(said) + " " + us.end());
    them.cancel();
    us.cancel();
  }

  void compare(String question, String expected, String actual) {
    if (!expected.equals(actual)) {
      differences.add(
          "%n%s%n  etcd: %s%n  ours: %s"
              .formatted(question, shortened(expected), shortened(actual)));
    }
  }

  List<String> differences() {
    return differences;
  }

  static <Q extends Message, R extends Message> R call(
      ManagedChannel channel, MethodDescriptor<Q, R> method, Q request) {
    return ClientCalls.blockingUnaryCall(
        channel,
        method,
        CallOptions.DEFAULT.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS),
        request);
  }

  /// What it says, or how it refuses.
  static <Q extends Message, R extends Message> String answer(
      ManagedChannel channel, MethodDescriptor<Q, R> method, Q request) {
    try {
      return Canonical.text(call(channel, method, request));
    } catch (StatusRuntimeException refused) {
      return describe(refused.getStatus());
    }
  }

  /// Go's protobuf writes now a plain and now a hard space, so that nobody relies on its words.
  static String describe(Status status) {
    return (status.getCode() + " " + status.getDescription()).replace('\u00a0', ' ');
  }

  private static String shortened(String text) {
    return text.length() < 1500 ? text : text.substring(0, 1500) + "...";
  }

  static ManagedChannel channel(String url, Metadata headers) {
    return NettyChannelBuilder.forTarget(URI.create(url).getAuthority())
        .usePlaintext()
        .maxInboundMessageSize(64 << 20)
        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
        .build();
  }

  @Override
  public void close() {
    theirs.shutdownNow();
    ours.shutdownNow();
    try (member) {
      etcd.close();
    }
  }

  /// One stream.
  private static final class Conversation<R extends Message> implements StreamObserver<R> {
    /// An empty element marks the end of the stream, so that a reader does not wait for its timeout.
    private final BlockingQueue<Optional<R>> answers = new LinkedBlockingQueue<>();

    private volatile String end = "open";
    private final io.grpc.Context.CancellableContext context =
        io.grpc.Context.ROOT.withCancellation();

    static <Q extends Message, R extends Message> Conversation<R> open(
        ManagedChannel channel, MethodDescriptor<Q, R> method, List<Q> requests) {
      Conversation<R> conversation = new Conversation<>();
      conversation.context.run(() -> {
        StreamObserver<Q> talk =
            ClientCalls.asyncBidiStreamingCall(
                channel.newCall(method, CallOptions.DEFAULT), conversation);
        requests.forEach(talk::onNext);
        if (method.getType() == MethodDescriptor.MethodType.SERVER_STREAMING) {
          talk.onCompleted();
        }
      });
      return conversation;
    }

    List<R> untilSilent() {
      List<R> all = new ArrayList<>();
      for (R next = poll(FIRST_MILLIS); next != null; next = poll(SILENCE_MILLIS)) {
        all.add(next);
      }
      return all;
    }

    List<R> atLeast(int count) {
      List<R> all = new ArrayList<>();
      while (all.size() < count) {
        R next = poll(PATIENCE_SECONDS * 1000);
        if (next == null) {
          return all;
        }
        all.add(next);
      }
      for (R more = poll(SILENCE_MILLIS); more != null; more = poll(SILENCE_MILLIS)) {
        all.add(more);
      }
      return all;
    }

    List<R> untilEnd() {
      return atLeast(Integer.MAX_VALUE);
    }

    boolean hasEnded() {
      return !end.equals("open");
    }

    String end() {
      return end;
    }

    void cancel() {
      context.cancel(null);
    }

    private @org.jspecify.annotations.Nullable R poll(long millis) {
      try {
        Optional<R> next = answers.poll(hasEnded() ? 0 : millis, TimeUnit.MILLISECONDS);
        return next == null ? null : next.orElse(null);
      } catch (InterruptedException stop) {
        throw new AssertionError(stop);
      }
    }

    @Override
    public void onNext(R answer) {
      answers.add(Optional.of(answer));
    }

    @Override
    public void onError(Throwable failure) {
      end = describe(Status.fromThrowable(failure));
      answers.add(Optional.empty());
    }

    @Override
    public void onCompleted() {
      end = "completed";
      answers.add(Optional.empty());
    }
  }
}
