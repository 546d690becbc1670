package io.coxswain.server.cluster.monitor;

import io.coxswain.raft.MemberId;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.consensus.ConsensusView;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.lease.Lessor;
import java.util.function.Supplier;

/// Notifies the lessor and the cluster monitor when this member starts and stops acting as the
/// leader. It starts only after applying an entry of its own term, and so all entries of earlier
/// terms. The lessor also learns of the election itself, because it renews leases before that.
///
/// The consensus lane reports leader changes, and the applier reports its progress. Both calls only
/// queue events.
public final class LeadershipNotifier {
  private final Mailbox<Lessor.Event> lessor;
  private final Mailbox<ClusterMonitor.Event> monitor;
  private final Supplier<ClusterRole> role;
  private final Clock clock;
  private final TermLengths terms = new TermLengths();
  private long leadingTerm;
  private long actingTerm;
  private long leasingTerm;
  private boolean lessorLeads;

  /// @param role the cluster's role; leases count down only in a primary
  public LeadershipNotifier(
      Mailbox<Lessor.Event> lessor,
      Mailbox<ClusterMonitor.Event> monitor,
      Supplier<ClusterRole> role,
      Clock clock) {
    this.clock = clock;
    this.role = role;
    this.lessor = lessor;
    this.monitor = monitor;
  }

  /// Called when the term or the leader changes.
  public synchronized void onLeaderOrTermChange(ConsensusView view) {
    if (view.leader() != MemberId.NONE) {
      terms.onLeaderElected(view.term(), clock.nanoTime(), view.electionNanos());
    }
    long newLeadingTerm = view.role() == RoleKind.LEADER ? view.term() : 0;
    if (newLeadingTerm == leadingTerm) {
      return;
    }
    leadingTerm = newLeadingTerm;
    demoteLessor();
    if (actingTerm != 0) {
      actingTerm = 0;
      monitor.offerUrgent(new ClusterMonitor.Event.LeadershipEnded());
    }
    if (leadingTerm != 0 && role.get().isPrimary()) {
      lessorLeads = true;
      lessor.offerUrgent(new Lessor.Event.Elected(leadingTerm));
    }
  }

  /// Called after entries are applied.
  public synchronized void onApplied(AppliedMetadata applied) {
    if (leadingTerm != 0 && applied.term() == leadingTerm && actingTerm != leadingTerm) {
      actingTerm = leadingTerm;
      monitor.offerUrgent(new ClusterMonitor.Event.LeadershipAcquired(actingTerm));
    }
    if (!role.get().isPrimary()) {
      demoteLessor();
    } else if (actingTerm > leasingTerm) {
      leasingTerm = actingTerm;
      lessorLeads = true;
      lessor.offerUrgent(
          new Lessor.Event.LeadershipAcquired(
              actingTerm, applied.timing().current().electionNanos(), terms.recentTerms()));
    }
  }

  private void demoteLessor() {
    leasingTerm = 0;
    if (lessorLeads) {
      lessorLeads = false;
      lessor.offerUrgent(new Lessor.Event.LeadershipEnded());
    }
  }
}
