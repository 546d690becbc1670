package io.coxswain.server.cluster.monitor;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises and clears this member's NOSPACE alarm through the Raft log. Not thread-safe.
final class NoSpaceAlarm {
  private static final Logger LOG = LoggerFactory.getLogger(NoSpaceAlarm.class);

  private final AlarmMember alarm;
  private final Supplier<List<AlarmMember>> activeAlarms;
  private final Proposals proposals;
  private boolean proposing;

  /// @param activeAlarms supplies the cluster's active alarms
  NoSpaceAlarm(long memberId, Supplier<List<AlarmMember>> activeAlarms, Proposals proposals) {
    this.alarm = AlarmMember.newBuilder().setMemberID(memberId).setAlarm(AlarmType.NOSPACE).build();
    this.activeAlarms = activeAlarms;
    this.proposals = proposals;
  }

  boolean isActive() {
    return activeAlarms.get().contains(alarm);
  }

  /// Whether a proposal is in flight. Callers must not make another until it completes.
  boolean isProposing() {
    return proposing;
  }

  /// Records that the proposal was applied, or failed.
  void onProposalDone() {
    proposing = false;
  }

  /// Proposes to raise or clear the alarm.
  ///
  /// @param done receives, on any thread, whether the proposal was applied. It must arrange a call
  ///     of [#onProposalDone()] on the owning thread.
  void propose(AlarmAction action, BiConsumer<AlarmAction, Boolean> done) {
    proposing = true;
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(action)
            .setMemberID(alarm.getMemberID())
            .setAlarm(alarm.getAlarm())
            .build();
    var _ =
        proposals
            .propose(RequestKind.ALARM, request)
            .whenComplete((_, failure) -> done.accept(action, failure == null));
    LOG.atDebug().addKeyValue("action", action).log("proposed the NOSPACE alarm");
  }
}
