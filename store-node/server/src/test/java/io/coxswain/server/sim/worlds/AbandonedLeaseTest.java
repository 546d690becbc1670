package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A dead client's lock must end although no leader lasts as long as its lease.
class AbandonedLeaseTest {

  private static final long TTL_SECONDS = 30;
  private static final long ABANDONED = 1;
  private static final long RENEWED = 2;

  private final TunedCluster tuned =
      new TunedCluster(3, "--heartbeat-interval=50", "--election-timeout=300");

  @ParameterizedTest
  @ValueSource(ints = {4, 12})
  void itExpiresUnderRepeatedLeaderChangesAndARenewedLeaseDoesNot(int termSeconds) {
    grant(ABANDONED);
    grant(RENEWED);
    long term = tuned.term();

    int seconds = 0;
    for (;
        tuned.leading().leases().count() == 2 && seconds < 5 * TTL_SECONDS;
        seconds += termSeconds) {
      TunedCluster.pause(tuned.leader(), 900);
      tuned.seconds(termSeconds - 1);
      tuned.cluster.call(
          tuned.leader(),
          member -> member.leases().keepAlive(RENEWED),
          (ttl, _) -> assertThat(ttl).isEqualTo(TTL_SECONDS));
      tuned.seconds(1);
    }

    assertThat(tuned.term() - term).isGreaterThanOrEqualTo(seconds / termSeconds);
    assertThat(seconds).isBetween((int) TTL_SECONDS, 3 * (int) TTL_SECONDS);
    assertThat(tuned.leading().leases().list()).isEqualTo(List.of(RENEWED));
  }

  private void grant(long id) {
    var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build();
    var granted = tuned.leading().requests().propose(RequestKind.LEASE_GRANT, request);
    tuned.cluster.await("a grant", granted::isDone);
  }
}
