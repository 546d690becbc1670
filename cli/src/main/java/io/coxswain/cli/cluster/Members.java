package io.coxswain.cli.cluster;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Connections to members. One that has failed is made anew for the next question. Thread-safe.
public final class Members implements AutoCloseable {
  /// The deadline of a request that a member answers from its memory.
  public static final Duration DESCRIBE_MAX = Duration.ofSeconds(5);

  private final ClientCredentials credentials;
  private final @Nullable String serverName;
  private final Map<URI, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final AtomicBoolean described = new AtomicBoolean();

  /// Where a member is.
  ///
  /// @param url empty: nowhere
  /// @param absence why it is nowhere
  public record Address(String member, Optional<URI> url, String absence) {
    static Address of(String member, URI url) {
      return new Address(member, Optional.of(url), "");
    }

    static Address none(String member, String why) {
      return new Address(member, Optional.empty(), why);
    }
  }

  /// Calls to one member, each with a deadline of its own.
  public interface Question<T> {
    T ask(Channel member) throws IOException;
  }

  /// @param serverName the name in the members' certificates; null: the host of each URL
  Members(ClientCredentials credentials, @Nullable String serverName) {
    this.credentials = credentials;
    this.serverName = serverName;
  }

  public ClientCredentials credentials() {
    return credentials;
  }

  public List<Reply<DescribeResponse>> describe(List<Address> addresses) {
    return read(
        addresses,
        member ->
            AdminGrpc.newBlockingStub(member)
                .withDeadlineAfter(DESCRIBE_MAX)
                .describe(DescribeRequest.getDefaultInstance()));
  }

  /// For a question without side effects. Asks again if the first requests of this process time out and no member responds. Their deadline
  /// includes loading gRPC, which can use all of it on a busy machine.
  public <T> List<Reply<T>> read(List<Address> addresses, Question<T> question) {
    boolean first = !described.getAndSet(true);
    List<Reply<T>> replies = ask(addresses, question);
    boolean timedOut =
        replies.stream().allMatch(reply -> reply.answer().isEmpty())
            && replies.stream().anyMatch(reply -> reply.silence().equals(Failures.TIMED_OUT));
    return first && timedOut ? ask(addresses, question) : replies;
  }

  /// Asks all at once; the replies are in their order.
  public <T> List<Reply<T>> ask(List<Address> addresses, Question<T> question) {
    List<CompletableFuture<Reply<T>>> asked =
        addresses.stream()
            .map(one ->
                CompletableFuture.supplyAsync(
                    () -> ask(one, question), call -> Thread.ofPlatform().daemon().start(call)))
            .toList();
    return asked.stream().map(CompletableFuture::join).toList();
  }

  public <T> Reply<T> ask(Address address, Question<T> question) {
    if (address.url().isEmpty()) {
      return Reply.silent(address.member(), address.absence());
    }
    URI url = address.url().get();
    LastCall last = new LastCall();
    try {
      T answer = question.ask(ClientInterceptors.intercept(channel(url), last));
      return new Reply<>(address.member(), Optional.of(answer), "", last.certificateEnd());
    } catch (IOException | StatusRuntimeException failed) {
      Optional.ofNullable(channels.remove(url)).ifPresent(ManagedChannel::shutdownNow);
      return Reply.silent(address.member(), Explanations.of(failed));
    }
  }

  private synchronized ManagedChannel channel(URI url) throws IOException {
    ManagedChannel channel = channels.get(url);
    if (channel == null) {
      List<ManagedChannel> all = new Endpoints(List.of(url), credentials, serverName).connect();
      channel = all.removeFirst();
      all.forEach(ManagedChannel::shutdownNow);
      channels.put(url, channel);
    }
    return channel;
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }

  /// Keeps a call, which knows the connection that it went over.
  private static final class LastCall implements ClientInterceptor {
    private @Nullable ClientCall<?, ?> call;

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      ClientCall<Q, R> made = next.newCall(method, options);
      call = made;
      return made;
    }

    Optional<Instant> certificateEnd() throws SSLPeerUnverifiedException {
      SSLSession session =
          call == null ? null : call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      return session == null
          ? Optional.empty()
          : Optional.of(
              ((X509Certificate) session.getPeerCertificates()[0]).getNotAfter().toInstant());
    }
  }
}
