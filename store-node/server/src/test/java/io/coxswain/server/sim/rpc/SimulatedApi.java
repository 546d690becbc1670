package io.coxswain.server.sim.rpc;

import com.google.protobuf.Message;
import io.coxswain.server.base.lane.Lanes;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.backup.ExportLane;
import io.coxswain.server.cluster.backup.ExportedStore;
import io.coxswain.server.frontend.api.ClientApi;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.node.Backends;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedClock;
import io.coxswain.server.sim.SimulatedWorld;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.cluster.SimulatedLife;
import io.coxswain.server.sim.model.Passwords;
import io.coxswain.server.statemachine.auth.Authentication;
import io.coxswain.server.statemachine.auth.PasswordHasher;
import io.coxswain.server.statemachine.auth.SimpleTokenProvider;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// The client API of one process of a member.
public final class SimulatedApi {
  private static final Lanes.Bounds BOUNDS = new Lanes.Bounds(100_000, 1, 8);
  private static final long TICK_NANOS = 250_000_000L;
  private static final Duration TOKEN_TTL = Duration.ofMinutes(5);
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final SimulatedWorld world;
  private final SimulatedHost host;
  private final SimulatedLife life;
  private final SeededRandomness random;
  private final Mailbox<Runnable> loop;
  private final Ledger memory = new Ledger(MemoryPlan.DEFAULT);
  private final ClientApi api;

  /// @param host its member must take part
  public SimulatedApi(SimulatedWorld world, SimulatedHost host) {
    this.world = world;
    this.host = host;
    this.life = host.life().orElseThrow();
    this.random = world.split();
    // Turns of different members nest on one thread, and must not inherit each other's context.
    this.loop = life.lanes.open("clients", BOUNDS, _ -> Context.ROOT::run);
    MemberCore.Running member = life.core().orElseThrow();
    Clock clock = new SimulatedClock(world, random);
    Lanes.Unstarted<Runnable> mailbox = life.lanes.createMailbox("export", BOUNDS);
    ExportLane exports =
        new ExportLane(
            mailbox,
            member.state()::scanStore,
            () -> member.state().appliedMetadata().index(),
            ExportedStore.TIMING,
            life.clock);
    mailbox.start(exports);
    Authentication authentication =
        new Authentication(
            new PasswordHasher(this::execute, random, Passwords.COST, member.pacer()),
            new SimpleTokenProvider(clock, random, TOKEN_TTL),
            false);
    this.api =
        new ClientApi(
            Backends.of(member, exports, memory, authentication),
            ApiLimits.DEFAULT,
            () -> this::execute,
            random,
            new ClientApi.CallMetricsSettings(new Metrics(), clock, false),
            true);
    tick();
  }

  private void tick() {
    execute(() -> {
      api.tick();
      api.releasePacedWrites();
      world.after(TICK_NANOS, this::tick);
    });
  }

  /// Whether the process still runs and clients can reach it.
  public boolean isReachable() {
    return host.core().isPresent() && host.life().equals(Optional.of(life));
  }

  /// The bytes that responses and watch events hold.
  public long heldBytes() {
    return memory.used(Share.ANSWERS) + memory.used(Share.WATCHES);
  }

  void execute(Runnable task) {
    var _ = loop.offer(task); // It fails only after the process has ended.
  }

  /// Opens a call.
  ///
  /// @param token empty for none
  public SimulatedCall open(
      MethodDescriptor<?, ?> method, String token, SimulatedCall.Receiver receiver) {
    Metadata headers = new Metadata();
    if (!token.isEmpty()) {
      headers.put(TOKEN, token);
    }
    SimulatedCall call = new SimulatedCall(world, this, find(method), receiver);
    execute(() -> call.start(headers));
    return call;
  }

  @SuppressWarnings("unchecked") // Every method of these services takes and returns messages.
  private ServerMethodDefinition<Message, Message> find(MethodDescriptor<?, ?> method) {
    return (ServerMethodDefinition<Message, Message>)
        api.services().stream()
            .map(service -> service.getMethod(method.getFullMethodName()))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
  }
}
