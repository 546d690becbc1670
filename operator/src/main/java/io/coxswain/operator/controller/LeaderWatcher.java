package io.coxswain.operator.controller;

import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.Lead;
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
  private final Map<ClusterNames, Patient> patients = new ConcurrentHashMap<>();

  /// See [io.coxswain.operator.storeclient.StoreAdmin#watchLeader].
  interface Members {
    Runnable watchLeader(Endpoint member, Consumer<Lead> told, Runnable lost);
  }

  /// Receives the watcher's notifications.
  interface Listener {
    /// Called when the leader or a member's reachability has changed.
    void wake(ClusterNames names);

    /// Called when a cluster has not been reconciled for so long that it must have been deleted.
    void forgotten(ClusterNames names);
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
        this::beatAgain, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// An uncaught exception would silently cancel the periodic task.
  private void beatAgain() {
    try {
      beat();
    } catch (RuntimeException failure) {
      LOG.warn("failed to renew the leader watches on the members", failure);
    }
  }

  /// Sets the members to watch for a cluster.
  void watch(ClusterView view) {
    StoreAccess access = view.access();
    patients
        .computeIfAbsent(view.names(), Patient::new)
        .follow(
            view.pods().values().stream()
                .flatMap(pod -> access.endpoint(pod).stream())
                .collect(Collectors.toSet()),
            view.leader()
                .map(found -> new Lead(found.report().raft().term(), found.report().memberId())));
  }

  void forget(ClusterNames names) {
    Optional.ofNullable(patients.remove(names))
        .ifPresent(gone -> gone.follow(Set.of(), Optional.empty()));
  }

  void beat() {
    patients.forEach((names, patient) -> {
      if (upMillis.getAsLong() - patient.watchedMillis > FORGOTTEN_AFTER_MILLIS) {
        forget(names);
        listener.forgotten(names);
      } else {
        patient.callAgain();
      }
    });
  }

  /// The watches of one cluster.
  private final class Patient {
    private final ClusterNames names;
    private final Map<Endpoint, Pulse> pulses = new HashMap<>();
    private volatile Optional<Lead> known = Optional.empty();
    private volatile long watchedMillis;

    Patient(ClusterNames names) {
      this.names = names;
    }

    /// @param present the members' current endpoints
    /// @param lead the leader and term that the last reconcile observed
    synchronized void follow(Set<Endpoint> present, Optional<Lead> lead) {
      known = lead;
      watchedMillis = upMillis.getAsLong();
      pulses
          .entrySet()
          .removeIf(pulse -> {
            boolean gone = !present.contains(pulse.getKey());
            if (gone) {
              pulse.getValue().end();
            }
            return gone;
          });
      present.forEach(member -> pulses.computeIfAbsent(member, _ -> new Pulse(this)));
    }

    synchronized void callAgain() {
      pulses.forEach((member, pulse) -> pulse.call(member));
    }
  }

  /// The watch on one member.
  private final class Pulse {
    private final Patient patient;
    private boolean called;
    private boolean wasLost;
    private Optional<Lead> felt = Optional.empty();
    private Runnable stop = () -> {};

    Pulse(Patient patient) {
      this.patient = patient;
    }

    synchronized void call(Endpoint member) {
      if (!called) {
        called = true;
        stop = members.watchLeader(member, this::told, this::lost);
      }
    }

    synchronized void end() {
      stop.run();
    }

    private void told(Lead lead) {
      if (isNews(lead)) {
        listener.wake(patient.names);
      }
    }

    private synchronized boolean isNews(Lead lead) {
      Optional<Lead> now = Optional.of(lead);
      boolean news = wasLost || (!now.equals(felt) && !now.equals(patient.known));
      wasLost = false;
      felt = now;
      return news;
    }

    private void lost() {
      if (wasHeard()) {
        listener.wake(patient.names);
      }
    }

    private synchronized boolean wasHeard() {
      boolean heard = felt.isPresent();
      felt = Optional.empty();
      called = false;
      wasLost = true;
      return heard;
    }
  }
}
