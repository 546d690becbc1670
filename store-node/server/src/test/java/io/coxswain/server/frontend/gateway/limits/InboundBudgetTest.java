package io.coxswain.server.frontend.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.pacing.FakePacing;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Large requests take turns, and whoever never finishes one keeps nobody out.
class InboundBudgetTest {
  private static final String PUT = "/etcdserverpb.KV/Put";
  private static final int MIB = 1 << 20;
  private static final int FIRST = InboundBudget.WINDOW_BYTES;

  /// The share is 16 MiB, so large requests have 8: four of one MiB, which takes two.
  private final Ledger memory = new Ledger(MemoryPlan.of(1024L * MIB, 256L * MIB, 64L * MIB));

  private final FakeClock clock = new FakeClock();
  private final InboundBudget inbound =
      new InboundBudget(memory, clock, 4 * MIB, new NoUsers(), new FakePacing());
  private final List<Client> clients = new ArrayList<>();

  @AfterEach
  void nothingStaysBooked() {
    clients.forEach(client -> client.request.release());
    assertThat(memory.used(Share.REQUESTS)).isZero();
  }

  @Test
  void largeRequestsWaitUntilMemoryHasRoomForAllOfThem() {
    List<Client> six = begin(6, "one connection");
    assertThat(six)
        .extracting(client -> client.heard)
        .containsExactly("resumed", "resumed", "resumed", "resumed", "paused", "paused");
    six.getFirst().request.markComplete(PUT);
    assertThat(six.get(4).heard).as("while the first is served").isEqualTo("paused");
    six.getFirst().request.release();
    assertThat(six.get(4).heard).isEqualTo("paused resumed");
    assertThat(six.get(5).heard).isEqualTo("paused");
  }

  @Test
  void connectionsTakeTurns() {
    begin(4, "greedy");
    List<Client> greedy = begin(20, "greedy");
    Client modest = begin(1, "modest").getFirst();
    clients.getFirst().request.release();
    clients.get(1).request.release();
    assertThat(greedy.getFirst().heard).isEqualTo("paused resumed");
    assertThat(modest.heard).isEqualTo("paused resumed");
    assertThat(greedy.get(1).heard).isEqualTo("paused");
  }

  @Test
  void whoStopsSendingLosesItsTurnToThoseWhoWait() {
    List<Client> five = begin(5, "c");
    clock.advanceSeconds(2);
    five.getFirst().request.recordReceivedBytes(2L * FIRST, MIB);
    clock.advanceSeconds(2);
    inbound.tick();
    assertThat(five)
        .extracting(client -> client.heard)
        .as("one is refused, which is enough for the one that waits")
        .containsExactly("resumed", "resumed refused", "resumed", "resumed", "paused resumed");
  }

  @Test
  void whoStopsSendingKeepsItsTurnWhileNobodyWaits() {
    List<Client> four = begin(4, "c");
    clock.advanceSeconds(60);
    inbound.tick();
    assertThat(four).extracting(client -> client.heard).containsOnly("resumed");
  }

  @Test
  void whoWaitsTooLongIsRefused() {
    List<Client> five = begin(5, "c");
    for (int second = 0; second < 10; second++) {
      clock.advanceSeconds(1);
      five.subList(0, 4).forEach(client -> client.request.recordReceivedBytes(FIRST, MIB));
      inbound.tick();
    }
    assertThat(five.get(4).heard).isEqualTo("paused refused");
  }

  @Test
  void aRequestThatWaitsHoldsNoTurn() {
    List<Client> eight = begin(8, "c");
    List<String> targets =
        List.of(
            "/" + ElectionGrpc.getCampaignMethod().getFullMethodName(),
            "/" + LockGrpc.getLockMethod().getFullMethodName(),
            "/" + WatchGrpc.getWatchMethod().getFullMethodName(),
            "/v3/election/campaign?x=1");
    for (int i = 0; i < targets.size(); i++) {
      eight.get(i).request.markComplete(targets.get(i));
      assertThat(eight.get(4 + i).heard).as(targets.get(i)).isEqualTo("paused resumed");
    }
  }

  @Test
  void aLongCallKeepsNobodyOut() {
    List<Client> five = begin(5, "c");
    five.subList(0, 4).forEach(client -> client.request.markComplete(PUT));
    clock.advanceSeconds(9);
    inbound.tick();
    assertThat(five.get(4).heard).isEqualTo("paused");
    clock.advanceSeconds(1);
    inbound.tick();
    assertThat(five.get(4).heard).isEqualTo("paused resumed");
  }

  @Test
  void smallRequestsThatNeverEndMakeRoomForOthers() {
    List<Client> never = new ArrayList<>();
    while (memory.used(Share.REQUESTS) <= memory.bytesMax(Share.REQUESTS) - 2 * FIRST) {
      never.add(beginOne("rude", FIRST));
    }
    clock.advanceSeconds(3);
    Client polite = beginOne("polite", FIRST);
    assertThat(polite.heard).isEmpty();
    assertThat(never.getFirst().heard).isEqualTo("refused");
    assertThat(never.getLast().heard).isEmpty();
  }

  @Test
  void aFloodOfSmallRequestsIsRefusedAtItsEnd() {
    List<Client> flood = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      flood.add(beginOne("rude", FIRST));
    }
    assertThat(flood.getFirst().heard).isEmpty();
    assertThat(flood.getLast().heard).isEqualTo("refused");
    assertThat(memory.peak(Share.REQUESTS))
        .isLessThanOrEqualTo(memory.bytesMax(Share.REQUESTS) + 2L * FIRST);
  }

  @Test
  void aRequestLargerThanTheShareHasItsTurnAlone() {
    Client huge = beginOne("c", 100 * MIB);
    assertThat(huge.heard).isEqualTo("resumed");
    assertThat(beginOne("small", FIRST).heard).isEmpty();
    Client next = beginOne("large", MIB);
    assertThat(next.heard).isEqualTo("paused");
    huge.request.release();
    assertThat(next.heard).isEqualTo("paused resumed");
  }

  @Test
  void messagesOfOneStreamComeOneAfterTheOther() {
    Client stream = beginOne("c", MIB);
    stream.request.markComplete(PUT);
    stream.request.recordReceivedBytes(FIRST, MIB);
    assertThat(stream.heard).isEqualTo("resumed resumed");
    assertThat(memory.used(Share.REQUESTS)).isEqualTo(2L * MIB);
  }

  @Test
  void aFloodOfSmallRequestsMakesRoomForAnotherUser() {
    for (int i = 0; i < 1000; i++) {
      beginOne("flood", FIRST);
    }

    assertThat(beginOne("quiet", FIRST).heard).isEmpty();
    assertThat(memory.used(Share.REQUESTS)).isLessThanOrEqualTo(memory.bytesMax(Share.REQUESTS));
  }

  @Test
  void aUserWhoTricklesLargeRequestsMakesRoomForAnother() {
    List<Client> slow = begin(8, "slow");
    Client quiet = beginOne("quiet", MIB);

    for (int second = 0; second < 3; second++) {
      clock.advanceSeconds(1);
      slow.forEach(client -> client.request.recordReceivedBytes(FIRST, MIB));
      inbound.tick();
    }

    assertThat(quiet.heard).isEqualTo("paused resumed");
    assertThat(slow.getFirst().heard).isEqualTo("resumed refused");
    assertThat(slow.get(3).heard).isEqualTo("resumed");
  }

  private List<Client> begin(int count, String connection) {
    List<Client> begun = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      begun.add(beginOne(connection, MIB));
    }
    return begun;
  }

  private Client beginOne(String connection, long bytes) {
    Client client = new Client(connection);
    clients.add(client);
    client.request.recordReceivedBytes(FIRST, bytes);
    return client;
  }

  private final class Client implements InboundBudget.Sender {
    private final InboundBudget.Arrival request;
    private String heard = "";

    Client(String connection) {
      request = inbound.beginRequest(Holder.user(connection), 2, this);
    }

    @Override
    public void pause() {
      hear("paused");
    }

    @Override
    public void resume(long bytes) {
      hear("resumed");
    }

    @Override
    public void refuse() {
      hear("refused");
    }

    private void hear(String what) {
      heard = heard.isEmpty() ? what : heard + " " + what;
    }
  }
}
