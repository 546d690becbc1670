package io.coxswain.tools.importer;

import io.coxswain.api.etcd.AuthStatusResponse;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.Switch;
import io.coxswain.client.Connection;
import io.coxswain.client.Failures;
import io.grpc.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Switches from etcd to the new cluster. Each step is journaled before it runs, so an importer
/// that was killed completes or rolls back the attempt when it restarts.
final class Switchover {
  private static final Logger LOG = LoggerFactory.getLogger(Switchover.class);
  private static final String LAST = "switch";

  /// The timeout of each phase: catching up before etcd is fenced, and switching while it is
  /// fenced.
  private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  /// etcd is fenced only once a catch-up round takes no longer than this.
  private static final Duration CAUGHT_UP_THRESHOLD = Duration.ofMillis(500);

  private final EtcdApiClient etcd;
  private final Target target;
  private final Feed feed;
  private final Journal journal;
  private volatile Switch last;

  Switchover(EtcdApiClient etcd, Target target, Feed feed, Journal journal) throws IOException {
    this.etcd = etcd;
    this.target = target;
    this.feed = feed;
    this.journal = journal;
    this.last = Switch.parseFrom(journal.get(LAST));
  }

  /// The state of the latest attempt. Any thread may call this.
  Switch lastAttempt() {
    return last;
  }

  /// Whether an attempt has started and has neither succeeded nor failed. Any thread may call this.
  boolean isInProgress() {
    return !last.getRequest().isEmpty()
        && last.getStep() != Switch.Step.SUCCEEDED
        && last.getStep() != Switch.Step.FAILED;
  }

  /// Attempts the switchover, unless this request was already attempted. The caller must call
  /// [#completeOrRollBack()] afterwards.
  void attempt(String request) throws IOException {
    if (!journal.get(LAST + "/" + request).isEmpty()) {
      return;
    }
    recordStep(
        Switch.newBuilder()
            .setRequest(request)
            .setFenceId(last.getFenceId())
            .setMessage("the importer was stopped during the switchover"));
    journal.put(LAST + "/" + request, last);
    try {
      runWithDeadline(this::prepare);
      recordStep(
          last.toBuilder()
              .setStep(Switch.Step.FENCING)
              .setFenceId(target.importPosition().getClusterId()));
      runWithDeadline(this::fenceEtcdAndOpenTarget);
    } catch (IOException | RuntimeException failed) {
      last = last.toBuilder().setMessage(Failures.describe(failed)).build();
    }
  }

  /// Resolves an attempt in progress. The attempt succeeds if the new cluster accepts writes.
  /// Otherwise etcd is unfenced and the attempt fails.
  void completeOrRollBack() throws IOException {
    Switch.Step step = last.getStep();
    if (!isInProgress()) {
      return;
    }
    try {
      if (step == Switch.Step.OPENING && target.acceptsClientWrites()) {
        recordStep(
            last.toBuilder()
                .setStep(Switch.Step.SUCCEEDED)
                .setMessage("the new cluster accepts writes; etcd stays fenced"));
        return;
      }
      if (step != Switch.Step.REQUESTED) {
        etcd.setFenced(last.getFenceId(), false);
      }
    } catch (IOException unknown) {
      throw new IOException(
          "etcd may still be fenced; the importer keeps retrying after this error: "
              + unknown.getMessage(),
          unknown);
    }
    recordStep(
        last.toBuilder()
            .setStep(Switch.Step.FAILED)
            .setMessage(last.getMessage() + "; nothing has changed, and etcd is not fenced"));
  }

  /// Unfences etcd if a timed-out fencing request took effect after its attempt had failed.
  void unfenceAfterFailedAttempt() throws IOException {
    if (last.getStep() == Switch.Step.FAILED
        && last.getFenceId() != 0
        && etcd.isFenced(last.getFenceId())
        && !target.acceptsClientWrites()) {
      etcd.setFenced(last.getFenceId(), false);
    }
  }

  private void prepare() throws IOException {
    if (!etcd.alarms().isEmpty()) {
      throw new IOException("etcd has an active alarm; check it with etcdctl alarm list");
    }
    long began;
    feed.syncMetadata(target);
    do {
      began = System.nanoTime();
      catchUp(etcd.status());
    } while (System.nanoTime() - began > CAUGHT_UP_THRESHOLD.toNanos());
  }

  private void fenceEtcdAndOpenTarget() throws IOException {
    long began = System.nanoTime();
    etcd.setFenced(last.getFenceId(), true);
    StatusResponse fenced = etcd.status();
    long revision = fenced.getHeader().getRevision();
    Future<HashKVResponse> hash = etcd.startHash();
    catchUp(fenced);
    feed.syncMetadata(target);
    requireClustersMatch(hash, target.remote().startHash());
    if (!etcd.isFenced(last.getFenceId()) || etcd.status().getHeader().getRevision() != revision) {
      throw new IOException("the alarm that fences etcd was disarmed during the switchover");
    }
    recordStep(last.toBuilder().setStep(Switch.Step.OPENING));
    target.apply(ImportRequest.newBuilder().setOpen(true));
    if (!target.acceptsClientWrites()) {
      throw new IOException("another importer is writing to the new cluster");
    }
    recordStep(
        last.toBuilder()
            .setStep(Switch.Step.SUCCEEDED)
            .setMessage(
                "the new cluster accepts writes at revision %d, %d ms after etcd was fenced; etcd stays fenced"
                    .formatted(
                        revision, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began))));
  }

  private void catchUp(StatusResponse source) throws IOException {
    while (!feed.hasCaughtUp(target.importPosition(), source)) {
      if (Context.current().isCancelled()) {
        throw new IOException(
            "the new cluster did not catch up with etcd within %d s"
                .formatted(PHASE_TIMEOUT.toSeconds()));
      }
      if (!feed.forward(target)) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  private void requireClustersMatch(Future<HashKVResponse> source, Future<HashKVResponse> copy)
      throws IOException {
    String inEtcd = awaitHashDescription(source);
    String inTarget = awaitHashDescription(copy);
    if (!inEtcd.equals(inTarget)) {
      throw Feed.permanentFailure(
          "the keys differ: etcd has %s, the new cluster %s".formatted(inEtcd, inTarget));
    }
    if (!etcd.leases().equals(target.remote().leases())) {
      throw new IOException("the leases differ between etcd and the new cluster");
    }
    if (usersDiffer(etcd, target.remote())) {
      throw new IOException("the users differ between etcd and the new cluster");
    }
  }

  static boolean usersDiffer(EtcdApiClient etcd, EtcdApiClient target) throws IOException {
    Optional<AuthStatusResponse> inEtcd = etcd.authStatus();
    return inEtcd.isPresent() && !inEtcd.equals(target.authStatus());
  }

  private static String awaitHashDescription(Future<HashKVResponse> hashing) throws IOException {
    HashKVResponse hash = Connection.await(hashing);
    // Treat a compaction at revision 1 like no compaction, because it has removed nothing.
    return "hash %s of revisions %d to %d"
        .formatted(
            Integer.toUnsignedString(hash.getHash()),
            Math.max(1, hash.getCompactRevision()),
            hash.getHeader().getRevision());
  }

  private interface Calls {
    void run() throws IOException;
  }

  private static void runWithDeadline(Calls calls) throws IOException {
    try (Context.CancellableContext bounded =
        Context.current()
            .withDeadlineAfter(
                PHASE_TIMEOUT.toSeconds(), TimeUnit.SECONDS, ForkJoinPool.commonPool())) {
      Context before = bounded.attach();
      try {
        calls.run();
      } finally {
        bounded.detach(before);
      }
    }
  }

  private void recordStep(Switch.Builder next) throws IOException {
    journal.put(LAST, next.build());
    last = next.build();
    LOG.atInfo()
        .addKeyValue("request", last.getRequest())
        .addKeyValue("step", last.getStep())
        .addKeyValue("reason", isInProgress() ? "" : last.getMessage())
        .log("the switchover reached a new step");
  }
}
