package io.coxswain.harness;

import static java.util.Objects.requireNonNull;

import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.harness.Poller.Seen;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Members as processes on loopback, each with all of them in its `--initial-cluster`.
///
/// ```
/// try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b", "c"), List.of())) {
///   cluster.start();
///   cluster.member("a").put("key", "value");
/// }
/// ```
public final class ProcessCluster implements AutoCloseable {
  private final List<MemberProcess> members = new CopyOnWriteArrayList<>();
  private final Map<String, String> peerUrls = new HashMap<>();
  private final List<Relay> relays = new ArrayList<>();

  /// Prepares the members without starting them.
  ///
  /// @param directory receives `NAME/data` and `NAME/log` for each member
  /// @param flags for every member, in addition to its name, data directory and URLs
  public ProcessCluster(Path directory, List<String> names, List<String> flags) {
    names.forEach(name -> peerUrls.put(name, FreePorts.url()));
    for (String name : names) {
      int clientPort = FreePorts.one();
      List<String> all = withUrls(flags, name, names, clientPort, peerUrl(name));
      members.add(new MemberProcess(name, directory.resolve(name), clientPort, all));
    }
  }

  /// Prepares members that reach each other only through a [Relay] in front of each peer port.
  ///
  /// @param data the data directory of each member, by name
  /// @param logs receives `NAME.log` for each member, so that logs survive a fault of the data's disk
  /// @param links what the relays do to the traffic
  public ProcessCluster(
      SequencedMap<String, Path> data, Path logs, List<String> flags, LinkRules links)
      throws IOException {
    List<String> names = List.copyOf(data.keySet());
    Dialers dialers = new Dialers(this::processIds);
    Map<String, String> listenUrls = new HashMap<>();
    for (String name : names) {
      int peerPort = FreePorts.one();
      relays.add(Relay.to(name, peerPort, links, dialers));
      listenUrls.put(name, FreePorts.url(peerPort));
      peerUrls.put(name, FreePorts.url(relays.getLast().port()));
    }
    data.forEach((name, directory) -> {
      int clientPort = FreePorts.one();
      List<String> all =
          withUrls(flags, name, names, clientPort, requireNonNull(listenUrls.get(name)));
      members.add(new MemberProcess(name, directory, logs.resolve(name + ".log"), clientPort, all));
    });
  }

  private List<String> withUrls(
      List<String> flags, String name, List<String> names, int clientPort, String listenPeerUrl) {
    List<String> all = new ArrayList<>(flags);
    all.addAll(
        new MemberUrls(FreePorts.url(clientPort), listenPeerUrl, peerUrl(name))
            .flags(listOf(names)));
    return all;
  }

  /// Starts all members, and waits until each knows a leader.
  ///
  /// @throws HarnessFailure with the log and the threads of every member, if one does not
  public void start() throws IOException, InterruptedException {
    for (MemberProcess member : members) {
      member.start();
    }
    try {
      awaitLeader();
    } catch (HarnessFailure failed) {
      for (MemberProcess member : members) {
        failed.addSuppressed(new HarnessFailure(member.describe()));
      }
      throw failed;
    }
  }

  /// Waits until every member responds and knows a leader. Under load that happens sooner than [#settle()].
  public void awaitLeader() throws InterruptedException {
    for (MemberProcess member : members) {
      member.awaitLeader();
    }
  }

  public List<MemberProcess> members() {
    return List.copyOf(members);
  }

  public MemberProcess member(String name) {
    return memberThat(member -> member.name().equals(name));
  }

  public MemberProcess memberThat(Predicate<MemberProcess> fits) {
    return members.stream().filter(fits).findFirst().orElseThrow();
  }

  /// The URL at which the other members reach this one.
  public String peerUrl(String name) {
    return requireNonNull(peerUrls.get(name), name);
  }

  /// A value for `--initial-cluster`.
  public String listOf(List<String> names) {
    return names.stream().map(name -> name + "=" + peerUrl(name)).collect(Collectors.joining(","));
  }

  /// The member that reports itself as the leader, in the highest term. Empty if none does at the moment.
  public Optional<MemberProcess> leader() {
    record Leading(MemberProcess member, long term) {}
    return members.stream()
        .flatMap(member ->
            ask(member, member::status).stream()
                .filter(status -> status.getLeader() == status.getHeader().getMemberId())
                .map(status -> new Leading(member, status.getRaftTerm())))
        .max(Comparator.comparingLong(Leading::term))
        .map(Leading::member);
  }

  /// Waits until a running member reports itself as the leader, and returns it.
  public MemberProcess awaitLeadingMember() throws InterruptedException {
    return new Poller(members)
        .await(
            "a leader",
            () ->
                leader()
                    .<Seen<MemberProcess>>map(Seen.Found::new)
                    .orElseGet(() -> new Seen.NotYet<>("no member reports itself as the leader")));
  }

  /// Waits until all members know the same leader and have applied the same entries, then compares their data.
  ///
  /// @return the revision at which they are equal
  /// @throws HarnessFailure on a timeout, if a member exits unexpectedly, or if the data differs
  public long settle() throws InterruptedException {
    return new Poller(members).await("the members to settle", this::settled);
  }

  private Seen<Long> settled() {
    List<StatusResponse> all =
        members.stream().flatMap(member -> upToDate(member).stream()).toList();
    long leaders = all.stream().mapToLong(StatusResponse::getLeader).distinct().count();
    long indexes = all.stream().mapToLong(StatusResponse::getRaftAppliedIndex).distinct().count();
    if (all.size() == members.size()
        && leaders == 1
        && indexes == 1
        && all.getFirst().getLeader() != 0) {
      return new Seen.Found<>(requireEqualAt(all.getFirst().getHeader().getRevision()));
    }
    members.forEach(MemberProcess::reconnect);
    return new Seen.NotYet<>(
        "%d of %d respond, with %d leaders and %d applied indexes"
            .formatted(all.size(), members.size(), leaders, indexes));
  }

  private long requireEqualAt(long revision) {
    Map<String, HashKVResponse> hashes = byName(member -> member.hash(revision));
    if (hashes.values().stream().mapToInt(HashKVResponse::getHash).distinct().count() != 1) {
      throw new HarnessFailure("The members' data differs at revision " + revision + ": " + hashes);
    }
    return revision;
  }

  /// The status after a linearizable read. A member that has just started knows its leader before it has applied its log.
  private static Optional<StatusResponse> upToDate(MemberProcess member) {
    return ask(member, member::readIndex).flatMap(_ -> ask(member, member::status));
  }

  private static <T> Optional<T> ask(MemberProcess member, Supplier<T> call) {
    try {
      return member.isRunning() ? Optional.of(call.get()) : Optional.empty();
    } catch (StatusRuntimeException unavailable) {
      return Optional.empty();
    }
  }

  private Map<String, Long> processIds() {
    return byName(MemberProcess::pid);
  }

  private <T> Map<String, T> byName(Function<MemberProcess, T> value) {
    return members.stream().collect(Collectors.toMap(MemberProcess::name, value));
  }

  /// Kills all members, and closes their clients and relays.
  @Override
  public void close() {
    members.forEach(MemberProcess::close);
    relays.forEach(Relay::close);
  }
}
