package io.coxswain.server.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedNetwork;
import io.coxswain.server.sim.SimulatedWorld;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Whole members whose lanes, disks, state stores, clocks and network are simulated, and what must hold of
/// them at every moment.
public final class SimulatedCluster {
  private static final long CALL_NANOS_MAX = 2_000_000L;
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Duration CLIENT_PATIENCE = Duration.ofSeconds(8);

  private final SimulatedWorld world;
  private final SimulatedNetwork network;
  private final SeededRandomness random;
  private final TreeMap<String, SimulatedHost> hosts = new TreeMap<>();
  private final TreeMap<String, Integer> counts = new TreeMap<>();
  private SafetyObserver witness = new SafetyObserver(this::count);
  private RevisionOrder revisions = new RevisionOrder();
  private final WorldEvents events = new WorldEvents();

  private SimulatedKernels kernels = new SimulatedKernels.Silent(this);
  private MemberObserver observer = MemberObserver.NONE;

  /// Of the log's tail there are 87 KiB: a few large values, and older entries have to be read back.
  private MemoryPlan memory = MemoryPlan.of(64 << 20, 1 << 20, 1 << 20);

  /// Revisions without an event: the first one, and those that a restore or a quorum recovery has skipped to.
  private final Set<Long> emptyRevisions = new HashSet<>(Set.of(1L));

  private boolean hasRevisionMarker;

  public SimulatedCluster(long seed) {
    world = new SimulatedWorld(seed);
    network = new SimulatedNetwork(world);
    random = world.split();
  }

  public SimulatedWorld world() {
    return world;
  }

  SimulatedKernels kernels() {
    return kernels;
  }

  /// Replaces the kernels of all hosts, which by default report nothing.
  public void runOn(SimulatedKernels model) {
    kernels = model;
  }

  MemberObserver observer() {
    return observer;
  }

  public void observeWith(MemberObserver next) {
    observer = next;
  }

  MemoryPlan memory() {
    return memory;
  }

  /// Sets the memory of the processes that start from now on.
  public void useMemory(MemoryPlan plan) {
    memory = plan;
  }

  /// The revision was bumped to this one, and marked as compacted.
  ///
  /// @param marker whether a record without a key was written there, as a restore does
  public void skippedTo(long revision, boolean marker) {
    emptyRevisions.add(revision);
    hasRevisionMarker |= marker;
  }

  public boolean hasRevisionMarker() {
    return hasRevisionMarker;
  }

  /// The first revision from this one on that has an event.
  public long firstEventFrom(long revision) {
    return emptyRevisions.contains(revision) ? revision + 1 : revision;
  }

  public SimulatedNetwork network() {
    return network;
  }

  /// Of members that are added from now on.
  SafetyObserver witness() {
    return witness;
  }

  /// A cluster goes on without its quorum: what was acknowledged before may be lost, so nothing of it is held
  /// against those that go on. Members that were there before stay with the witness they have.
  public void beginAnew() {
    witness = new SafetyObserver(this::count);
    revisions = new RevisionOrder();
  }

  public RevisionOrder revisions() {
    return revisions;
  }

  public SimulatedHost add(String name, List<String> flags) {
    SimulatedHost host = new SimulatedHost(this, name, flags);
    hosts.put(name, host);
    return host;
  }

  public Optional<SimulatedHost> host(String name) {
    return Optional.ofNullable(hosts.get(name));
  }

  public List<SimulatedHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /// All hosts but those that a recovery or a restore has left behind.
  public List<SimulatedHost> reachableHosts() {
    return hosts.values().stream().filter(host -> !host.isOutOfReach()).toList();
  }

  public SimulatedHost anyHost() {
    List<SimulatedHost> reachable = reachableHosts();
    return random.oneOf(reachable.isEmpty() ? hosts() : reachable);
  }

  /// A host whose member takes part, if there is one.
  public Optional<SimulatedHost> anyRunning() {
    List<SimulatedHost> all =
        hosts.values().stream().filter(host -> host.core().isPresent()).toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.below(all.size())));
  }

  /// The witnesses of the voters that run, in the cluster of a host. No leader has to suit a learner, nor who was
  /// removed and has not heard of it.
  Stream<TimingObserver> timings(SimulatedHost of) {
    List<SimulatedLife> lives =
        hosts.values().stream()
            .filter(host -> host.isAside() == of.isAside())
            .flatMap(host -> host.life().stream())
            .filter(life -> life.core().isPresent())
            .toList();
    Optional<ConfState> newest =
        lives.stream()
            .map(life -> life.core().orElseThrow().state().appliedMetadata())
            .max(Comparator.comparingLong(AppliedMetadata::index))
            .map(AppliedMetadata::conf);
    return lives.stream()
        .filter(life -> newest.orElseThrow().isVoter(life.identity.memberId()))
        .map(life -> life.timing);
  }

  public List<MemberCore.Running> running() {
    return hosts.values().stream().flatMap(host -> host.core().stream()).toList();
  }

  /// Of those that believe to lead, the one with the highest term.
  public Optional<SimulatedHost> leader() {
    return hosts.values().stream()
        .filter(host -> host.core().filter(SimulatedCluster::leads).isPresent())
        .max(Comparator.comparingLong(host -> host.core().orElseThrow().consensus().view().term()));
  }

  /// Members of the cluster as its leader knows it, that run.
  public List<MemberCore.Running> members() {
    return leader().flatMap(SimulatedHost::core).stream()
        .flatMap(leader ->
            running().stream()
                .filter(member ->
                    leader.state().appliedMetadata().members().contains(member.memberId())))
        .toList();
  }

  /// Hosts of the voters that run, as the leader knows them.
  public List<SimulatedHost> voters() {
    return leader()
        .flatMap(SimulatedHost::core)
        .map(leader -> leader.state().appliedMetadata().conf())
        .stream()
        .flatMap(conf ->
            hosts().stream()
                .filter(
                    host -> host.core().filter(core -> conf.isVoter(core.memberId())).isPresent()))
        .toList();
  }

  public static boolean leads(MemberCore.Running member) {
    return member.consensus().view().role() == RoleKind.LEADER;
  }

  /// Whether two hosts run and reach each other both ways.
  boolean canTalk(String one, String other) {
    return network.connects(one, other)
        && host(other)
            .flatMap(SimulatedHost::life)
            .filter(life -> !life.lanes.isPaused())
            .isPresent();
  }

  /// Counts that something rare has happened.
  public void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  /// Counts that a member has come by a rare branch.
  public void count(Mark mark) {
    count(mark.words);
  }

  /// Remembers an event for the report of a failure.
  public void note(String about, String what) {
    events.add(world.ageNanos(), about, what);
  }

  /// The newest events, and how the members stand.
  public String events() {
    return hosts.values().stream()
        .map(SimulatedHost::toString)
        .collect(Collectors.joining("\n", events + "\n", ""));
  }

  public Map<String, Integer> counts() {
    return counts;
  }

  /// Calls a member as a client does: over a network, with patience. `done` is told once, the answer or why
  /// there is none; then nobody knows what became of a write. There is none from a cluster that has begun anew
  /// meanwhile.
  public <T> void call(
      SimulatedHost host,
      Function<MemberCore.Running, CompletableFuture<T>> ask,
      BiConsumer<@Nullable T, @Nullable Throwable> done) {
    SafetyObserver asked = witness;
    CompletableFuture<T> answer = new CompletableFuture<>();
    var _ =
        answer.whenComplete((value, failure) ->
            world.after(
                0,
                () -> {
                  if (host.isOutOfReach() || witness != asked) {
                    done.accept(null, new TimeoutException("out of reach"));
                  } else {
                    done.accept(value, failure);
                  }
                }));
    world.after(
        CLIENT_PATIENCE.toNanos(), () -> answer.completeExceptionally(new TimeoutException()));
    world.after(
        random.below(CALL_NANOS_MAX),
        () -> {
          Optional<SimulatedLife> life = host.life().filter(found -> found.core().isPresent());
          if (life.isEmpty() || witness != asked) {
            answer.completeExceptionally(new TimeoutException("nobody listens"));
            return;
          }
          host.outside(life.get(), () -> pass(ask.apply(life.get().core().orElseThrow()), answer));
        });
  }

  private static <T> void pass(CompletableFuture<T> from, CompletableFuture<T> to) {
    var _ =
        from.whenComplete((value, failure) -> {
          if (failure == null) {
            to.complete(value);
          } else {
            to.completeExceptionally(failure);
          }
        });
  }

  /// Lets so much time pass.
  public void run(Duration time) {
    long end = world.nowNanos() + time.toNanos();
    while (world.nowNanos() < end) {
      if (!world.step()) {
        throw new AssertionError("nothing runs: " + hosts());
      }
    }
  }

  /// Runs until it is so, which it has to be within 90 s.
  public void await(String what, BooleanSupplier so) {
    assertThat(runUntil(PATIENCE, so)).as("%s in time", what).isTrue();
  }

  /// Runs until it is so; false if it isn't in time.
  public boolean runUntil(Duration patience, BooleanSupplier so) {
    long end = world.nowNanos() + patience.toNanos();
    while (!so.getAsBoolean() && world.nowNanos() < end) {
      run(Duration.ofMillis(50));
    }
    return so.getAsBoolean();
  }

  /// Members whose state stands at the same entry hold the same, and nobody goes on whose state says that it
  /// was removed.
  public void requireEqualStates() {
    Map<Long, MemberCore.Running> byIndex = new HashMap<>();
    for (MemberCore.Running member : running()) {
      assertThat(member.state().appliedMetadata().members().isRemoved(member.memberId()))
          .as("%x goes on though it was removed", member.memberId())
          .isFalse();
      MemberCore.Running other =
          byIndex.putIfAbsent(member.state().appliedMetadata().index(), member);
      if (other != null) {
        assertThat(member.state().hash(0)).isEqualTo(other.state().hash(0));
        assertThat(member.state().appliedMetadata()).isEqualTo(other.state().appliedMetadata());
      }
    }
  }

  /// Every member runs and stands where the leader has committed.
  public boolean converged() {
    Optional<MemberCore.Running> leader = leader().flatMap(SimulatedHost::core);
    if (leader.isEmpty()) {
      return false;
    }
    var standing = leader.get().state().appliedMetadata();
    List<Long> alive =
        new ArrayList<>(running().stream().map(MemberCore.Running::memberId).toList());
    return alive.containsAll(standing.conf().voters())
        && alive.containsAll(standing.conf().learners())
        && leader.get().consensus().view().commit() == standing.index()
        && members().stream()
            .allMatch(member -> member.state().appliedMetadata().index() == standing.index());
  }
}
