package io.coxswain.trials.scenario;

import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.trials.Report;
import io.coxswain.trials.TrialFailed;
import io.coxswain.trials.faults.Members;
import io.coxswain.trials.faults.SmallDisk;
import io.coxswain.trials.workload.PlainClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The disk of one member of three fills up: first by what the store writes, then by another program, to the last block. The member stops
/// appending, restarts on the full disk, and the others keep accepting writes. While a second member is down, writes are rejected with
/// NOSPACE and reads work. The member catches up by itself when its disk has grown.
final class FullDiskCase implements Disks.Case {
  private static final int SMALL_MEGABYTES = 48;
  private static final int LARGE_MEGABYTES = 512;
  private static final int VALUE_BYTES = 100_000;
  private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

  @Override
  public void run(Path home, Report report) throws Exception {
    withOneSmallDisk(
        home, SMALL_MEGABYTES, LARGE_MEGABYTES, (members, small) -> tell(members, small, report));
  }

  /// What is played with three members that run.
  interface Play {
    /// @param small the disk of `m0`
    void with(Members members, SmallDisk small) throws Exception;
  }

  static void withOneSmallDisk(Path home, int smallMegabytes, int largeMegabytes, Play play)
      throws Exception {
    List<SmallDisk> disks = new ArrayList<>();
    Members.Plan plan = new Members.Plan(3, List.of("--log-level=info"), Optional.empty());
    try (Members members =
        new Members(
            plan,
            name -> {
              SmallDisk disk =
                  SmallDisk.mount(
                      home.resolve(name), name.equals("m0") ? smallMegabytes : largeMegabytes);
              disks.add(disk);
              return disk.path();
            })) {
      members.startAll();
      members.cluster().settle();
      play.with(members, disks.getFirst());
    } finally {
      for (SmallDisk disk : disks) {
        disk.close();
      }
    }
  }

  private static void tell(Members members, SmallDisk small, Report report) throws Exception {
    MemberProcess full = members.cluster().member("m0");
    MemberProcess other = members.cluster().member("m1");
    MemberProcess failing = members.cluster().member("m2");
    PlainClient client = new PlainClient(other);
    moveLeadership(members, full);
    for (int i = 0; i < SMALL_MEGABYTES * 1_000_000 / VALUE_BYTES; i++) {
      client.put(VALUE_BYTES);
    }
    long fullId = full.status().getHeader().getMemberId();
    client.await("to follow another leader", () -> other.status().getLeader() != fullId);
    members.requireAlive();
    report.say("%d writes beside a full disk".formatted(client.acknowledged()));

    small.fill();
    full.kill();
    full.startUnlessRunning();
    PlainClient toFull = new PlainClient(full);
    toFull.await("to answer on a full disk", () -> full.status().getLeader() != 0);
    small.fill(); // a start removes what a killed member had begun to write
    client.put(VALUE_BYTES);
    members.requireAlive();
    report.say("no block was free, and the member lives");

    moveLeadership(members, other);
    failing.kill();
    client.await("to reject writes", () -> NO_SPACE.equals(client.refusalOfPut().getDescription()));
    client.requireAll();
    failing.startUnlessRunning();
    client.awaitService();
    report.say("writes were rejected only while a second member was down");

    small.resize(LARGE_MEGABYTES);
    report.say("equal at revision %d".formatted(members.cluster().settle()));
    members.requireAlive();
  }

  /// Puts values until one is refused for want of space.
  ///
  /// @param megabytes the smallest disk holds
  static void fillByWriting(PlainClient client, int megabytes, int valueBytes) {
    for (int i = 0; i < megabytes * 1_000_000 / valueBytes; i++) {
      try {
        client.put(valueBytes);
      } catch (StatusRuntimeException full) {
        requireNoSpace(full.getStatus());
        return;
      }
    }
    throw new TrialFailed("more was written than the disk of a member can hold");
  }

  private static void requireNoSpace(Status status) {
    if (!NO_SPACE.equals(status.getDescription())) {
      throw new TrialFailed("a write to a full store was answered with " + status);
    }
  }

  private static void moveLeadership(Members members, MemberProcess next) throws Exception {
    MemberProcess leader = members.cluster().leader().orElseThrow();
    long id = next.status().getHeader().getMemberId();
    var _ = leader.maintenance().moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build());
    new PlainClient(next).await("to lead", () -> next.status().getLeader() == id);
  }
}
