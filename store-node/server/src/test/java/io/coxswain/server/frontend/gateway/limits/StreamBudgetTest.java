package io.coxswain.server.frontend.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.FakePacing;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamBudgetTest implements Users {
  private final FakeClock clock = new FakeClock();
  private final StreamBudget budget = new StreamBudget(() -> 3200, clock);
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Set<String> validTokens = new HashSet<>(Set.of("alice", "bob"));
  private final List<String> aborted = new ArrayList<>();
  private final List<Holder> connectionHolders = new ArrayList<>();
  private boolean authEnabled = true;
  private int verifications;

  @Override
  public boolean isAuthEnabled() {
    return authEnabled;
  }

  @Override
  public Optional<String> userOf(@Nullable String token, @Nullable SSLSession session) {
    verifications++;
    return Optional.ofNullable(token).filter(validTokens::contains);
  }

  @BeforeEach
  void connect() {
    ClientConnection.attach(
        channel, 1, this, new FakePacing(), new HostCounts(), connectionHolders::add);
  }

  @Test
  void anonymousStreamsAreFewAndShortLived() {
    assertThat(open("forged", 100)).isTrue();
    budget.newCallReservation(channel, _ -> null, () -> aborted.add("closed")).close();
    assertThat(open("forged", 1)).isFalse();

    pass(14);
    assertThat(aborted).isEmpty();
    pass(1);
    assertThat(aborted).containsExactly("forged");
  }

  @Test
  void aStreamStaysIfThisMemberLearnsItsTokenLate() {
    assertThat(open("carol", 100)).isTrue();
    validTokens.add("carol");

    pass(60);

    assertThat(aborted).isEmpty();
    assertThat(budget.anonymousStreamPool().used()).isZero();
    assertThat(budget.streamPool().used()).isEqualTo(100);
  }

  @Test
  void streamsFromBeforeAuthenticationWasEnabledStay() {
    authEnabled = false;
    assertThat(open("", 1000)).isTrue();
    authEnabled = true;

    pass(60);

    assertThat(aborted).isEmpty();
  }

  @Test
  void usersOfOneConnectionHaveSeparateShares() {
    assertThat(open("alice", 1500) && open("alice", 100)).isTrue();
    assertThat(open("alice", 100)).isFalse();
    assertThat(open("bob", 100)).isTrue();

    pass(60);

    assertThat(aborted).containsExactly("alice");
    assertThat(verifications).isEqualTo(2);
    assertThat(connectionHolders).containsExactly(Holder.user("alice"), Holder.user("bob"));
  }

  @Test
  void anExpiredTokenCountsAgainstTheConnectionsUser() {
    assertThat(open("alice", 1) && open("expired", 1000)).isTrue();
    assertThat(ClientConnection.of(channel).origin().holder()).isEqualTo(Holder.user("alice"));
  }

  private boolean open(String token, long bytes) {
    StreamBudget.Slot slot =
        budget.newCallReservation(channel, _ -> token, () -> aborted.add(token));
    boolean admitted = slot.tryGrow(bytes);
    if (!admitted) {
      slot.close();
    }
    return admitted;
  }

  private void pass(int seconds) {
    clock.advanceSeconds(seconds);
    budget.tick();
    channel.runPendingTasks();
  }

  @Test
  void waitingCallsAndStreamsBorrowFromEachOtherButLeaveAQuarterForConnections() {
    StreamBudget shared = new StreamBudget(() -> 1000, new FakeClock());
    var waiters = shared.waitingCallPool().newReservation(Holder.INTERNAL, () -> {});

    assertThat(waiters.tryResize(501)).isFalse();
    assertThat(waiters.tryResize(500)).isTrue();
    assertThat(shared.streamPool().capacity()).isEqualTo(250);

    waiters.release();
    assertThat(shared.streamPool().newReservation(Holder.INTERNAL, () -> {}).tryResize(500))
        .isTrue();
    assertThat(shared.waitingCallPool().capacity()).isEqualTo(250);
  }
}
