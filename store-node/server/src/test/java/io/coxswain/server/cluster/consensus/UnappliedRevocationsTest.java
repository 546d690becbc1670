package io.coxswain.server.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.apply.RequestEncoder;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UnappliedRevocationsTest {
  private static final long RECOVERED = 10;

  private long applied = RECOVERED;
  private final UnappliedRevocations log = new UnappliedRevocations(RECOVERED, () -> applied);

  @Test
  void aRevocationCountsForItsLeaseUntilItIsApplied() {
    append(11, revocation(1));
    append(12, command(RequestKind.PUT, PutRequest.newBuilder().setLease(3).build()));
    append(13, revocation(2));
    append(14, revocation(1));
    assertThat(affectedLeases()).containsExactly(1L, 2L);

    applied = 13;
    append(15, new Payload.Empty());
    assertThat(affectedLeases()).containsExactly(1L);
    applied = 14;
    assertThat(affectedLeases()).isEmpty();
  }

  @Test
  void overwrittenEntriesDoNotCount() {
    append(11, revocation(1));
    append(12, revocation(1));
    append(13, revocation(2));
    append(12, new Payload.Empty());
    assertThat(affectedLeases()).containsExactly(1L);

    append(13, command(RequestKind.STANDBY, StandbyChange.getDefaultInstance()));
    append(12, new Payload.Empty());
    applied = 11;
    assertThat(affectedLeases()).isEmpty();
  }

  @Test
  void recoveredEntriesCountForEveryLease() {
    applied = RECOVERED - 1;
    assertThat(affectedLeases()).containsExactly(1L, 2L, 3L);
  }

  static Stream<Payload> opaqueCommands() {
    return Stream.of(
        command(RequestKind.STANDBY, StandbyChange.getDefaultInstance()),
        command(RequestKind.IMPORT, ImportRequest.getDefaultInstance()),
        new Payload.Command(Bytes.wrap(new byte[] {-1})));
  }

  @ParameterizedTest
  @MethodSource("opaqueCommands")
  void anOpaqueCommandCountsForEveryLease(Payload command) {
    append(11, command);
    assertThat(affectedLeases()).containsExactly(1L, 2L, 3L);
    applied = 11;
    assertThat(affectedLeases()).isEmpty();
  }

  @Test
  void beyondTheLimitTheOldestRevocationCountsForEveryLease() {
    append(11, revocation(1));
    for (int i = 0; i < UnappliedRevocations.TRACKED_MAX; i++) {
      append(12 + i, revocation(2));
    }
    assertThat(affectedLeases()).containsExactly(1L, 2L, 3L);
    applied = 11;
    assertThat(affectedLeases()).containsExactly(2L);
  }

  private List<Long> affectedLeases() {
    return LongStream.of(1, 2, 3).filter(log::mayRevoke).boxed().toList();
  }

  private void append(long index, Payload payload) {
    log.onAppended(List.of(new Entry(1, index, payload)));
  }

  private static Payload revocation(long id) {
    return command(RequestKind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id).build());
  }

  private static Payload command(RequestKind kind, MessageLite request) {
    return new Payload.Command(
        RequestEncoder.encode(FeatureLevel.HIGHEST, 1, 1, Caller.MEMBER, kind, request));
  }
}
