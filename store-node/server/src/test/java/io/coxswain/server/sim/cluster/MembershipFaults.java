package io.coxswain.server.sim.cluster;

import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.Membership.Member;
import io.coxswain.server.statemachine.contract.Membership.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds learners, promotes and removes members in the midst of trouble, and takes data away from some
/// ([DataLoss]): such a member is replaced.
public final class MembershipFaults {
  private static final long SECOND = 1_000_000_000L;
  private static final long PAUSE_NANOS_MAX = 5 * SECOND;

  /// What was asked for may stand in a log, and be committed whenever its member leads.
  private static final Duration EVER = Duration.ofDays(1);

  private static final int MEMBERS_MAX = 5;
  private static final int VOTERS_MIN = 3;

  private final SimulatedCluster cluster;
  private final SeededRandomness random;
  private final List<String> flags;
  private final DataLoss losses;

  /// Members whose removal was requested. A delayed request can commit at any time, so the quorum must not depend on them.
  private final Set<Long> leaving = new HashSet<>();

  private Optional<BiConsumer<Change, Runnable>> client = Optional.empty();
  private boolean left;
  private boolean over;

  /// @param flags of every member but for how it is born
  public MembershipFaults(SimulatedCluster cluster, List<String> flags) {
    this.cluster = cluster;
    this.random = cluster.world().split();
    this.flags = flags;
    this.losses = new DataLoss(cluster);
    next();
  }

  /// No change is asked for any more but the removal of members that lost their disk.
  public void end() {
    over = true;
  }

  /// Requests nothing any more, because the cluster is recovered or restored.
  public void leave() {
    over = true;
    left = true;
  }

  /// Sends some changes through a client, which runs its second argument when a change has succeeded.
  public void alsoSendThrough(BiConsumer<Change, Runnable> sender) {
    client = Optional.of(sender);
  }

  /// Whether a running member has all its data, and nobody has requested its removal.
  public boolean hasSpared(SimulatedHost host) {
    return !victims().contains(host) && !leaving.contains(host.core().orElseThrow().memberId());
  }

  /// Members that data were taken from.
  public List<SimulatedHost> victims() {
    return losses.victims();
  }

  private void next() {
    cluster
        .world()
        .after(
            1 + random.below(over ? SECOND : PAUSE_NANOS_MAX),
            () -> {
              if (!left) {
                list().ifPresent(this::act);
                next();
              }
            });
  }

  /// As the leader knows it.
  private Optional<Snapshot> list() {
    return cluster
        .leader()
        .flatMap(SimulatedHost::core)
        .map(leader -> leader.membership().current());
  }

  private void act(Snapshot list) {
    Optional<Member> lost = list.members().stream().filter(losses::isLost).findFirst();
    if (lost.isPresent()) {
      askToRemove(lost.get(), Mark.MEMBER_REPLACED.words);
      return;
    }
    if (over) {
      restartStrandedMembers(list);
      return;
    }
    List<Member> voters = list.members().stream().filter(member -> !member.learner()).toList();
    Member any = list.members().get(random.below(list.members().size()));
    switch (random.below(5)) {
      case 0, 1 -> {
        if (list.members().size() < MEMBERS_MAX) {
          add(list);
        }
      }
      case 2, 3 ->
          list.members().stream()
              .filter(Member::learner)
              .findFirst()
              .ifPresentOrElse(
                  learner -> ask(new Change.Promote(learner.id()), "learners promoted"),
                  () -> remove(any, voters));
      default -> {
        if (random.chance(0.5)) {
          remove(any, voters);
        } else if (staying(voters).count() >= VOTERS_MIN) {
          losses.strike(any, list.members());
        }
      }
    }
  }

  private void remove(Member member, List<Member> voters) {
    long others = staying(voters).filter(voter -> voter.id() != member.id()).count();
    if (member.learner() || others >= VOTERS_MIN) {
      askToRemove(member, "members removed");
    }
  }

  private Stream<Member> staying(List<Member> voters) {
    return voters.stream().filter(voter -> !leaving.contains(voter.id()));
  }

  private void askToRemove(Member member, String what) {
    leaving.add(member.id());
    cluster.host(DataLoss.hostOf(member)).ifPresent(host -> host.mayHandOver(EVER));
    ask(new Change.Remove(member.id()), what);
  }

  private void add(Snapshot list) {
    String name = "m" + cluster.hosts().size();
    List<String> own = new ArrayList<>(flags);
    own.addAll(flagsToJoin(name, list));
    SimulatedHost host = cluster.add(name, own);
    ask(new Change.Add(List.of(host.peerUrl()), true), "learners added");
    cluster.world().after(random.below(5 * SECOND), host::start);
  }

  /// Follows the advice that such a member logs.
  private void restartStrandedMembers(Snapshot list) {
    List<String> urls = list.members().stream().flatMap(each -> each.peerUrls().stream()).toList();
    for (SimulatedHost host : cluster.hosts()) {
      if (urls.contains(host.peerUrl()) && host.knowsNoneOf(urls)) {
        host.restartWith(flagsToJoin(host.name(), list));
      }
    }
  }

  private static List<String> flagsToJoin(String name, Snapshot list) {
    String all =
        Stream.concat(Stream.of(name), list.members().stream().map(DataLoss::hostOf))
            .distinct()
            .map(host -> "%s=http://%s:2380".formatted(host, host))
            .collect(Collectors.joining(","));
    return List.of("--initial-cluster-state=existing", "--initial-cluster=" + all);
  }

  private void ask(Change change, String what) {
    cluster.note(WorldEvents.ALL, "somebody asks for " + change);
    if (client.isPresent() && !over && random.chance(0.5)) {
      client.get().accept(change, () -> changed(what));
      return;
    }
    cluster.call(
        cluster.anyHost(),
        member -> member.membership().change(change, OptionalLong.empty()),
        (answer, _) -> {
          if (answer != null) {
            changed(what);
          }
        });
  }

  private void changed(String what) {
    cluster.count(what);
    cluster.note(WorldEvents.ALL, what);
    if (!over && random.chance(0.2)) {
      cluster.leader().ifPresent(this::kill);
    }
  }

  /// The change is in force, and hardly anybody knows it yet.
  private void kill(SimulatedHost host) {
    cluster.count("leaders killed when they had changed the members");
    cluster.note(host.name(), "is killed after a change");
    host.kill();
    cluster.world().after(random.below(5 * SECOND), host::start);
  }
}
