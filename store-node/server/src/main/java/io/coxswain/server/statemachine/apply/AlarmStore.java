package io.coxswain.server.statemachine.apply;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmResponse;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// The active alarms, stored in the `ALARM` family and keyed by member ID (8 bytes) and alarm type
/// (4 bytes). Only the applier changes them; any thread may call [#activeAlarms()].
public final class AlarmStore {
  private static final Comparator<AlarmMember> ORDER =
      Comparator.comparingInt(AlarmMember::getAlarmValue)
          .thenComparing(AlarmMember::getMemberID, Long::compareUnsigned);

  private static final byte[] EMPTY = new byte[0];

  private final TreeSet<AlarmMember> alarms = new TreeSet<>(ORDER);
  private volatile List<AlarmMember> activeAlarms = List.of();

  static AlarmStore load(StateStore.View view) throws IOException {
    AlarmStore store = new AlarmStore();
    try (StateStore.Cursor cursor = view.scan(Family.ALARM, EMPTY, Optional.empty())) {
      while (cursor.next()) {
        ByteBuffer key = ByteBuffer.wrap(cursor.key());
        store.alarms.add(newAlarm(key.getLong(), AlarmType.forNumber(key.getInt())));
      }
    }
    store.activeAlarms = List.copyOf(store.alarms);
    return store;
  }

  /// Returns all active alarms, sorted by type and member ID.
  List<AlarmMember> activeAlarms() {
    return activeAlarms;
  }

  boolean isRaised(AlarmType type) {
    for (AlarmMember alarm : activeAlarms) {
      if (alarm.getAlarm() == type) {
        return true;
      }
    }
    return false;
  }

  /// Lists, activates or deactivates alarms, as etcd does. Listing filters by type only. Activating
  /// is idempotent. Deactivating an inactive alarm returns an empty response.
  AlarmResponse apply(AlarmRequest request, StateStore.Batch batch) {
    if (request.getAlarm() == AlarmType.UNRECOGNIZED) {
      // Ignore unknown alarm types. In etcd, activating one crashes the member.
      return AlarmResponse.getDefaultInstance();
    }
    List<AlarmMember> result = new ArrayList<>();
    AlarmMember requested = newAlarm(request.getMemberID(), request.getAlarm());
    switch (request.getAction()) {
      case GET ->
          activeAlarms.stream()
              .filter(alarm ->
                  request.getAlarm() == AlarmType.NONE || alarm.getAlarm() == request.getAlarm())
              .forEach(result::add);
      case ACTIVATE -> {
        if (request.getAlarm() != AlarmType.NONE) {
          alarms.add(requested);
          put(batch, requested);
          result.add(requested);
        }
      }
      case DEACTIVATE -> {
        if (alarms.remove(requested)) {
          batch.delete(Family.ALARM, keyOf(requested));
          result.add(requested);
        }
      }
      case UNRECOGNIZED -> {}
    }
    activeAlarms = List.copyOf(alarms);
    return AlarmResponse.newBuilder().addAllAlarms(result).build();
  }

  /// Raises an alarm in a store that is not open yet.
  public static void put(StateStore.Batch batch, AlarmMember alarm) {
    batch.put(Family.ALARM, keyOf(alarm), EMPTY);
  }

  private static AlarmMember newAlarm(long memberId, AlarmType type) {
    return AlarmMember.newBuilder().setMemberID(memberId).setAlarm(type).build();
  }

  private static byte[] keyOf(AlarmMember alarm) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
        .putLong(alarm.getMemberID())
        .putInt(alarm.getAlarmValue())
        .array();
  }
}
