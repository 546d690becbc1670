package io.coxswain.server.sim.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.model.AuthModel;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.Passwords;
import io.coxswain.server.sim.model.Reply;
import io.coxswain.server.sim.model.ResponseCheck;
import io.coxswain.server.sim.rpc.SimulatedApi;
import io.coxswain.server.sim.rpc.SimulatedCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Calls etcd's API on the members of one cluster, logs in when it has to, and compares every result with the model.
final class CheckedClient {
  private static final long PATIENCE_NANOS = 8_000_000_000L;
  private static final long IMPATIENCE_NANOS = 5_000_000L;

  /// Errors that depend on the member and the moment, and not on the replicated state.
  private static final Set<WireError> LOCAL_ERRORS =
      EnumSet.of(
          WireError.TOO_MANY_REQUESTS,
          WireError.NOT_SUPPORTED_FOR_LEARNER,
          WireError.INVALID_AUTH_TOKEN);

  private final SimulatedCluster cluster;
  private final LogModel log;
  private final Coverage coverage;
  private final SeededRandomness random;
  private final Map<String, SimulatedApi> servers = new TreeMap<>();
  private final Map<String, String> tokens = new HashMap<>();

  CheckedClient(SimulatedCluster cluster, LogModel log, Coverage coverage) {
    this.cluster = cluster;
    this.log = log;
    this.coverage = coverage;
    this.random = cluster.world().split();
  }

  <Q extends Message> void call(
      String user, MethodDescriptor<Q, ? extends Message> method, Q request) {
    call(user, method, request, _ -> {});
  }

  /// Calls any running member.
  <Q extends Message, R extends Message> void call(
      String user, MethodDescriptor<Q, R> method, Q request, Consumer<R> onSuccess) {
    cluster.anyRunning().ifPresent(host -> call(host, user, method, request, onSuccess));
  }

  /// @param user empty for a call without a token, which a user also makes until it has logged in
  /// @param onSuccess receives the messages of a stream joined into one
  @SuppressWarnings("unchecked") // The responses are those of the method.
  <Q extends Message, R extends Message> void call(
      SimulatedHost host,
      String user,
      MethodDescriptor<Q, R> method,
      Q request,
      Consumer<R> onSuccess) {
    String known = knownAs(user);
    SimulatedCall call =
        open(
            host,
            known,
            method,
            new Exchange(host, known, method, request, response -> onSuccess.accept((R) response)));
    call.send(request);
    call.halfClose();
    cluster
        .world()
        .after(random.chance(0.03) ? random.below(IMPATIENCE_NANOS) : PATIENCE_NANOS, call::cancel);
  }

  /// The user if it has a token. Otherwise it returns the empty name, and starts a login.
  String knownAs(String user) {
    if (tokens.containsKey(user)) {
      return user;
    }
    AuthModel auth = log.state().auth();
    if (auth.isEnabled()
        && auth.find(user)
            .filter(account -> Passwords.matches(account.hash(), Passwords.USUAL))
            .isPresent()) {
      call(
          "",
          AuthGrpc.getAuthenticateMethod(),
          AuthenticateRequest.newBuilder().setName(user).setPassword(Passwords.USUAL).build(),
          response -> tokens.put(user, response.getToken()));
    }
    return "";
  }

  /// Opens a call whose responses the receiver checks itself.
  SimulatedCall open(
      SimulatedHost host,
      String user,
      MethodDescriptor<?, ?> method,
      SimulatedCall.Receiver receiver) {
    servers.values().removeIf(server -> !server.isReachable());
    return servers
        .computeIfAbsent(host.name(), _ -> new SimulatedApi(cluster.world(), host))
        .open(method, tokens.getOrDefault(user, ""), receiver);
  }

  /// Whether the members have released the memory of all responses.
  boolean holdsNoMemory() {
    return servers.values().stream()
        .filter(SimulatedApi::isReachable)
        .allMatch(server -> server.heldBytes() == 0);
  }

  private final class Exchange implements SimulatedCall.Receiver {
    private final SimulatedHost host;
    private final MemberCore.Running member;
    private final String user;
    private final MethodDescriptor<?, ?> method;
    private final Message request;
    private final Consumer<Message> onSuccess;
    private final long appliedAtStart;
    private final long committedAtStart = log.index();
    private final List<Message> responses = new ArrayList<>();
    private boolean diskWasLow;

    Exchange(
        SimulatedHost host,
        String user,
        MethodDescriptor<?, ?> method,
        Message request,
        Consumer<Message> onSuccess) {
      this.host = host;
      this.member = host.core().orElseThrow();
      this.user = user;
      this.method = method;
      this.request = request;
      this.onSuccess = onSuccess;
      this.appliedAtStart = member.state().appliedMetadata().index();
      this.diskWasLow = member.space().quorumLacksSpace();
    }

    @Override
    public void onMessage(Message response) {
      responses.add(response);
    }

    @Override
    public void onClosedByMember() {
      diskWasLow |= member.space().quorumLacksSpace();
    }

    @Override
    public void onClose(Status status) {
      if (status.isOk()) {
        Message response = responses.stream().reduce(CheckedClient::join).orElseThrow();
        requireServedHere();
        check(
            Reply.Success.of(
                response instanceof RangeStreamResponse chunks
                    ? chunks.getRangeResponse()
                    : response));
        coverage.checked(method, request);
        onSuccess.accept(response);
      } else if (!isLocal(status)) {
        WireError error = errorOf(status);
        check(new Reply.Failure(error));
        if (error == WireError.INVALID_DOWNGRADE_TARGET_VERSION) {
          coverage.checked(method, request); // No downgrade can succeed.
        }
      } else if (status.getCode() == Status.Code.UNAUTHENTICATED) {
        tokens.remove(user);
      }
    }

    private void requireServedHere() {
      if (member.monitor().attributes().isTieBreaker()) {
        assertThat(method.getServiceName())
            .as("a service of a tie-breaker")
            .isNotIn(KVGrpc.SERVICE_NAME, LeaseGrpc.SERVICE_NAME);
      }
    }

    private boolean isLocal(Status status) {
      if (status.getCode() == Status.Code.UNAVAILABLE
          || status.getCode() == Status.Code.CANCELLED) {
        return true;
      }
      WireError error = errorOf(status);
      return LOCAL_ERRORS.contains(error) || (error == WireError.NO_SPACE && diskWasLow);
    }

    private WireError errorOf(Status status) {
      if (String.valueOf(status.getDescription()).endsWith("no password user")) {
        return WireError.AUTH_FAILED;
      }
      return WireError.of(status)
          .orElseThrow(() ->
              new AssertionError(
                  "a call failed with %s%n%s on %s"
                      .formatted(status, Reply.describe(request), host.name())));
    }

    private void check(Reply reply) {
      // An empty member has no users, and the log of a restored cluster has no such state.
      if (request instanceof StatusRequest && appliedAtStart == 0) {
        return;
      }
      try {
        new ResponseCheck(user, request, log.since(appliedAtStart), log.since(committedAtStart))
            .require(reply);
      } catch (AssertionError wrong) {
        cluster.note(
            host.name(),
            "responds to a call that began at entry %d of %d"
                .formatted(appliedAtStart, committedAtStart));
        throw wrong;
      }
      cluster.count(
          reply instanceof Reply.Failure(WireError error)
              ? "checked errors: " + error
              : "checked responses");
    }
  }

  private static Message join(Message first, Message next) {
    return first instanceof SnapshotResponse head && next instanceof SnapshotResponse tail
        ? tail.toBuilder().setBlob(head.getBlob().concat(tail.getBlob())).build()
        : first.toBuilder().mergeFrom(next).build();
  }
}
