package io.coxswain.tools.standby;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import java.io.IOException;

/// Disarms the local standby's NOSPACE alarms after space was freed on its primary. Keys that fill
/// the primary's memory also fill the standby's, and the standby's alarm then blocks the replay of
/// the entries that free the space.
final class SpaceAlarms {
  private SpaceAlarms() {}

  /// If the primary has no alarm, disarms the alarm of each standby member that has free disk space
  /// and at least as much memory for keys as the primary. Such a member can hold whatever the
  /// primary held.
  ///
  /// @return whether an alarm was disarmed
  static boolean disarmIfRepaired(Pair pair) throws IOException {
    boolean disarmed = false;
    for (DescribeResponse member : pair.local().members()) {
      SpaceStatus space = member.getSpace();
      AlarmMember alarm =
          AlarmMember.newBuilder()
              .setMemberID(member.getIdentity().getMemberId())
              .setAlarm(AlarmType.NOSPACE)
              .build();
      if (space.getAlarmsList().contains(alarm)
          && !space.getDiskIsLow()
          && pair.remote().members().stream()
              .map(DescribeResponse::getSpace)
              .anyMatch(primary ->
                  primary.getAlarmsCount() == 0
                      && primary.getKeysBytesMax() <= space.getKeysBytesMax())) {
        pair.local().disarm(alarm);
        disarmed = true;
      }
    }
    return disarmed;
  }
}
