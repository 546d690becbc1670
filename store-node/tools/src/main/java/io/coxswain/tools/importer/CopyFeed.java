package io.coxswain.tools.importer;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportResponse;
import io.coxswain.api.mvcc.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Replicates etcd through its client API. A watch reports only keys, so leases and compactions are
/// polled, and users must not change during the import.
public final class CopyFeed implements Feed {
  private static final int LEASE_BATCH_SIZE = 5000;

  private final EtcdApiClient etcd;
  private final Journal journal;
  private final WatchRecorder recorder;

  /// Leases that the new cluster is known to have.
  private final Set<Long> granted = new HashSet<>();

  private long compacted;

  /// @param etcd the client for the forwarding thread
  /// @param watched a second client of the same cluster, for the receiving thread
  public CopyFeed(EtcdApiClient etcd, EtcdApiClient watched, Journal journal) throws IOException {
    this.etcd = etcd;
    this.journal = journal;
    this.recorder = new WatchRecorder(watched, journal);
  }

  @Override
  public Duration receive() throws IOException {
    recorder.recordNextResponse();
    return Duration.ZERO;
  }

  @Override
  public boolean hasStarted() {
    return recorder.hasStarted();
  }

  @Override
  public boolean forward(Target target) throws IOException {
    long applied = target.importPosition().getRevision();
    journal.trim(applied);
    List<InternalRaftRequest.Builder> requests = new ArrayList<>();
    Set<Long> leases = new HashSet<>();
    for (ByteString revision : journal.read(applied + 1, recorder.lastRevision(), BATCH_BYTES)) {
      List<Event> events = WatchResponse.parseFrom(revision).getEventsList();
      events.forEach(event -> leases.add(event.getKv().getLease()));
      requests.add(
          revision.size() > BATCH_BYTES
              ? RevisionConverter.toCondensedRequest(events, target.remote())
              : RevisionConverter.toRequest(events));
    }
    if (requests.isEmpty()) {
      return false;
    }
    grantMissingLeases(leases, target);
    granted.removeAll(
        requests.stream()
            .map(request -> request.getLeaseRevoke().getID())
            .collect(Collectors.toSet()));
    target.apply(requests);
    if (target.importPosition().getRevision() != applied + requests.size()) {
      throw Feed.permanentFailure("the keys in the new cluster differ from those in etcd");
    }
    return true;
  }

  /// Grants the missing leases in the new cluster. A lease that has since expired in etcd is
  /// granted too; later revisions delete its keys.
  private void grantMissingLeases(Set<Long> leases, Target target) throws IOException {
    for (List<Long> some :
        inBatches(leases.stream().filter(id -> id != 0 && !granted.contains(id)))) {
      List<InternalRaftRequest.Builder> grants = new ArrayList<>();
      for (long id : some) {
        grants.add(
            InternalRaftRequest.newBuilder()
                .setLeaseGrant(
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(etcd.grantedTtlSeconds(id))));
      }
      target.apply(grants);
      granted.addAll(some);
    }
  }

  private static List<List<Long>> inBatches(Stream<Long> leases) {
    return leases.gather(Gatherers.windowFixed(LEASE_BATCH_SIZE)).toList();
  }

  @Override
  public boolean hasCaughtUp(ImportResponse target, StatusResponse source) {
    return target.getRevision() >= source.getHeader().getRevision();
  }

  @Override
  public void syncMetadata(Target target) throws IOException {
    long current = etcd.status().getHeader().getRevision();
    Set<Long> alive = etcd.leases();
    Set<Long> present = target.remote().leases();
    granted.clear();
    present.stream().filter(alive::contains).forEach(granted::add);
    for (List<Long> ended : inBatches(present.stream().filter(id -> !alive.contains(id)))) {
      target.apply(ImportRequest.newBuilder().addAllEndedLeases(ended));
    }
    grantMissingLeases(alive, target);
    long wanted =
        Math.min(
            etcd.findCompactedRevision(compacted, current), target.importPosition().getRevision());
    if (wanted > compacted) {
      target.apply(
          List.of(
              InternalRaftRequest.newBuilder()
                  .setCompaction(CompactionRequest.newBuilder().setRevision(wanted))));
      compacted = wanted;
    }
    if (Switchover.usersDiffer(etcd, target.remote())) {
      throw Feed.permanentFailure(
          "users or roles were changed in etcd, and an import by copy cannot replicate such"
              + " changes");
    }
  }

  @Override
  public void detachFromEtcd() {
    recorder.stop();
  }
}
