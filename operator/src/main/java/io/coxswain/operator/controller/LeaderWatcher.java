package io.coxswain.operator.controller;

import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.LeaderAndTerm;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StoreAccess;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a leader watch open on every member, and triggers a reconcile when the leader changes or a
/// member disconnects or reconnects. A leader change therefore reaches the status within two
/// seconds, without frequent polling of idle members.
final class LeaderWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderWatcher.class);

  /// How often broken watches are reopened.
  private static final Duration PERIOD = Duration.ofMillis(500);

  /// A cluster that was not reconciled for this long is assumed to be deleted. Existing clusters
  /// are reconciled far more often.
  private static final long FORGOTTEN_AFTER_MILLIS = 10 * 60_000;

  private final Members members;
  private final Listener listener;
  private final LongSupplier upMillis;
  private final Map<ClusterNames, ClusterLeaderWatches> clusters = new ConcurrentHashMap<>();

  /// See [io.coxswain.operator.storeclient.StoreAdmin#watchLeader].
  interface Members {
    Runnable watchLeader(Endpoint member, Consumer<LeaderAndTerm> onLeader, Runnable onDisconnect);
  }

  /// Receives the watcher's notifications.
  interface Listener {
    /// Called when the leader or a member's reachability has changed.
    void triggerReconcile(ClusterNames names);

    /// Called when a cluster has not been reconciled for so long that it must have been deleted.
    void onExpired(ClusterNames names);
  }

  /// @param upMillis a monotonic clock, in milliseconds
  LeaderWatcher(Members members, Listener listener, LongSupplier upMillis) {
    this.members = members;
    this.listener = listener;
    this.upMillis = upMillis;
  }

  /// Renews the watches periodically, until the scheduler shuts down or the future is cancelled.
  ScheduledFuture<?> start(ScheduledExecutorService scheduler) {
    return scheduler.scheduleWithFixedDelay(
        this::renewWatchesSafely, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Renews the watches and logs any exception, which would otherwise silently cancel the periodic
  /// task.
  private void renewWatchesSafely() {
    try {
      renewWatches();
    } catch (RuntimeException failure) {
      LOG.warn("failed to renew the leader watches on the members", failure);
    }
  }

  /// Sets the members to watch for a cluster.
  void watch(ClusterView view) {
    StoreAccess access = view.storeAccess();
    clusters
        .computeIfAbsent(view.names(), ClusterLeaderWatches::new)
        .update(
            view.pods().values().stream()
                .flatMap(pod -> access.clientEndpoint(pod).stream())
                .collect(Collectors.toSet()),
            view.leader()
                .map(found ->
                    new LeaderAndTerm(found.report().raft().term(), found.report().memberId())));
  }

  void forget(ClusterNames names) {
    Optional.ofNullable(clusters.remove(names))
        .ifPresent(gone -> gone.update(Set.of(), Optional.empty()));
  }

  void renewWatches() {
    clusters.forEach((names, cluster) -> {
      if (upMillis.getAsLong() - cluster.watchedMillis > FORGOTTEN_AFTER_MILLIS) {
        forget(names);
        listener.onExpired(names);
      } else {
        cluster.reconnect();
      }
    });
  }

  /// The watches of one cluster.
  private final class ClusterLeaderWatches {
    private final ClusterNames names;
    private final Map<Endpoint, MemberLeaderWatch> watches = new HashMap<>();
    private volatile Optional<LeaderAndTerm> reconciledLeader = Optional.empty();
    private volatile long watchedMillis;

    ClusterLeaderWatches(ClusterNames names) {
      this.names = names;
    }

    /// @param endpoints the members' current endpoints
    /// @param leaderAndTerm the leader and term that the last reconcile observed
    synchronized void update(Set<Endpoint> endpoints, Optional<LeaderAndTerm> leaderAndTerm) {
      reconciledLeader = leaderAndTerm;
      watchedMillis = upMillis.getAsLong();
      watches
          .entrySet()
          .removeIf(watch -> {
            boolean gone = !endpoints.contains(watch.getKey());
            if (gone) {
              watch.getValue().cancel();
            }
            return gone;
          });
      endpoints.forEach(
          member -> watches.computeIfAbsent(member, _ -> new MemberLeaderWatch(this)));
    }

    synchronized void reconnect() {
      watches.forEach((member, watch) -> watch.ensureOpen(member));
    }
  }

  /// The watch on one member.
  private final class MemberLeaderWatch {
    private final ClusterLeaderWatches cluster;
    private boolean opened;
    private boolean wasLost;
    private Optional<LeaderAndTerm> lastReported = Optional.empty();
    private Runnable stop = () -> {};

    MemberLeaderWatch(ClusterLeaderWatches cluster) {
      this.cluster = cluster;
    }

    synchronized void ensureOpen(Endpoint member) {
      if (!opened) {
        opened = true;
        stop = members.watchLeader(member, this::onLeader, this::onDisconnect);
      }
    }

    synchronized void cancel() {
      stop.run();
    }

    private void onLeader(LeaderAndTerm leaderAndTerm) {
      if (updateLeader(leaderAndTerm)) {
        listener.triggerReconcile(cluster.names);
      }
    }

    private synchronized boolean updateLeader(LeaderAndTerm leaderAndTerm) {
      Optional<LeaderAndTerm> now = Optional.of(leaderAndTerm);
      boolean changed =
          wasLost || (!now.equals(lastReported) && !now.equals(cluster.reconciledLeader));
      wasLost = false;
      lastReported = now;
      return changed;
    }

    private void onDisconnect() {
      if (markDisconnected()) {
        listener.triggerReconcile(cluster.names);
      }
    }

    private synchronized boolean markDisconnected() {
      boolean wasConnected = lastReported.isPresent();
      lastReported = Optional.empty();
      opened = false;
      wasLost = true;
      return wasConnected;
    }
  }
}
