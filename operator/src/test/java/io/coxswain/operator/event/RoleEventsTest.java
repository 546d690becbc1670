package io.coxswain.operator.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleEventsTest {
  @ParameterizedTest
  @CsvSource({
    "STANDBY, PRIMARY, Normal ClusterPromoted",
    "FENCED, PRIMARY, Normal ClusterPromoted",
    "PRIMARY, STANDBY, Normal ClusterDemoted",
    "PRIMARY, FENCED, Warning ClusterFenced",
    "PRIMARY, PRIMARY, ''",
    ", PRIMARY, ''"
  })
  void onlyAChangeOfAKnownRoleIsAnEvent(@Nullable Role before, Role after, String expected) {
    StringBuilder emitted = new StringBuilder();
    RoleEvents.emit(
        new EventWriter(
            event -> emitted.append(event.getType() + " " + event.getReason()), Clock.systemUTC()),
        new EventWriter.Subject("shop", "config", "uid"),
        new StandbyStatus(before, null, null),
        new StandbyStatus(after, null, null));
    assertThat(emitted).hasToString(expected);
  }
}
