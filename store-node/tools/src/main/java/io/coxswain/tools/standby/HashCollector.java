package io.coxswain.tools.standby;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.standby.DescribeStandbyRequest;
import io.coxswain.api.standby.HashVotersRequest;
import io.coxswain.api.standby.StandbyGrpc;
import io.coxswain.api.standby.VoterHashes;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.coxswain.client.MemberCall;
import io.grpc.Channel;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Collects the hashes of a cluster's voters at one revision, until a majority agrees or no more
/// can be expected. An instance serves one collection.
final class HashCollector {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration HASH_TIMEOUT = Duration.ofMinutes(30);

  /// A member asks its peers this often, because one that lags may not have the revision yet.
  private static final int ATTEMPTS = 3;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The most connections to each address of a cluster of release 0.4. A load balancer that chooses
  /// at random then misses a given one of three members in less than one of 100,000 collections.
  private static final int CONNECTIONS = 30;

  private final Connection connection;
  private final Endpoints endpoints;
  private final long revision;
  private final Map<Long, VoterHashes.Hash> hashes = new ConcurrentHashMap<>();
  private volatile int voterCount = Integer.MAX_VALUE;
  private volatile boolean compacted;

  HashCollector(Connection connection, Endpoints endpoints, long revision) {
    this.connection = connection;
    this.endpoints = endpoints;
    this.revision = revision;
  }

  /// Returns empty if the revision is compacted.
  Optional<VoterHashes> collect() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS && !isFinished(); attempt++) {
      if (attempt > 0) {
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
      if (!connection.callAnyMember(this::askAllVoters)) {
        askEachMember();
        break;
      }
    }
    return compacted ? Optional.empty() : Optional.of(found());
  }

  /// Returns false if the member's release cannot ask its peers.
  private boolean askAllVoters(Channel member) throws IOException {
    HashVotersRequest request = HashVotersRequest.newBuilder().setRevision(revision).build();
    Optional<VoterHashes> response =
        MemberCall.of(StandbyGrpc.getHashVotersMethod(), request, HASH_TIMEOUT)
            .emptyOnError(failed ->
                recordCompaction(failed)
                    || Status.fromThrowable(failed).getCode() == Status.Code.UNIMPLEMENTED)
            .execute(member);
    response.ifPresent(voters -> {
      voterCount = voters.getVoterCount();
      hashes.putAll(voters.getHashesMap());
    });
    return response.isPresent() || compacted;
  }

  /// Connects repeatedly, because one address can lead to several members. Gives up once a call's
  /// timeout has passed without a new hash.
  private void askEachMember() throws IOException {
    long deadline = System.nanoTime() + CALL_TIMEOUT.toNanos();
    for (int round = 0;
        round < CONNECTIONS && !isFinished() && System.nanoTime() - deadline < 0;
        round++) {
      int known = hashes.size();
      try (AllMembers members = new AllMembers(endpoints)) {
        var _ = members.call(this::askOneMember);
      }
      if (hashes.size() > known) {
        deadline = System.nanoTime() + CALL_TIMEOUT.toNanos();
      }
    }
  }

  /// Records the member's own hash, unless it is known or the member is a learner. Returns its ID.
  private long askOneMember(Channel member) throws IOException {
    DescribeResponse description = MemberCall.describe(CALL_TIMEOUT).execute(member);
    long id = description.getIdentity().getMemberId();
    List<Long> voters =
        description.getMembership().getMembersList().stream()
            .filter(listed -> !listed.getIsLearner())
            .map(Member::getID)
            .toList();
    if (voters.contains(id) && !hashes.containsKey(id)) {
      // `HashKV` reads local state. This linearizable call ensures that the member has applied the
      // revision.
      var _ =
          MemberCall.of(
                  StandbyGrpc.getDescribeMethod(),
                  DescribeStandbyRequest.getDefaultInstance(),
                  CALL_TIMEOUT)
              .execute(member);
      voterCount = voters.size();
      MemberCall.uncachedHashKv(revision, HASH_TIMEOUT)
          .emptyOnError(this::recordCompaction)
          .execute(member)
          .ifPresent(response -> hashes.put(id, toHash(response)));
    }
    return id;
  }

  private static VoterHashes.Hash toHash(HashKVResponse response) {
    return VoterHashes.Hash.newBuilder()
        .setHash(response.getHash())
        .setCompactRevision(response.getCompactRevision())
        .build();
  }

  /// Returns whether the failure says that the revision is compacted.
  private boolean recordCompaction(Throwable failure) {
    boolean found = Failures.hasWireError(failure, WireError.COMPACTED);
    if (found) {
      compacted = true;
    }
    return found;
  }

  private boolean isFinished() {
    return compacted || hashes.size() >= voterCount || HistoryCheck.majorityOf(found()).isPresent();
  }

  private VoterHashes found() {
    return VoterHashes.newBuilder().setVoterCount(voterCount).putAllHashes(hashes).build();
  }
}
