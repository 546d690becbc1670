package io.coxswain.server.statemachine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Holder;
import org.junit.jupiter.api.Test;

class PacedExpiryTest extends LessorFixture {
  private static final Holder NOISY = Holder.user("noisy");
  private static final long QUIET_LEASE = 5000;

  PacedExpiryTest() {
    lead(1);
    for (long id = 1; id <= 2000; id++) {
      book.grant(batch, id, 5, NOISY.name());
    }
    grant(QUIET_LEASE, 5);
    pacing.allow(NOISY, 2);
    pass(5);
  }

  @Test
  void aPacedOwnersLeasesExpireWithinItsAllowanceAndDelayNoOthers() {
    assertThat(member.revoked).containsExactly(1L, QUIET_LEASE, 2L);

    pacing.allow(NOISY, 2000);
    pass(1);
    assertThat(member.revoked).hasSize(Expiry.PACED_IN_FLIGHT_MAX);

    pacing.stop();
    pass(1);
    assertThat(member.revoked).hasSize(Expiry.IN_FLIGHT_MAX);
  }

  @Test
  void aLeaseThatIsRenewedWhileDeferredSurvives() {
    var renewed = lessor.renew(3);
    settle();
    member.confirm();
    pacing.stop();
    pass(1);

    assertThat(renewed).isCompletedWithValue(5L);
    assertThat(member.revoked).contains(4L).doesNotContain(3L);
  }
}
