package io.coxswain.tools.standby;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import java.io.IOException;

/// Disarms the NOSPACE alarms of the local standby after its primary was repaired. Keys that fill
/// the primary's memory fill the standby's too, whose alarm then blocks the replay of the repair.
final class SpaceAlarms {
  private SpaceAlarms() {}

  /// Disarms the alarm of each member that has free disk space and the primary's memory for keys, if
  /// the primary has no alarm. Such a member can hold whatever the primary held.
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
