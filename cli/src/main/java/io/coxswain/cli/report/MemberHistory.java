package io.coxswain.cli.report;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.DescribeTimingHistoryRequest;
import io.coxswain.api.admin.DescribeTimingHistoryResponse;
import io.coxswain.cli.cluster.Members;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Instant;
import java.util.Optional;

/// One member's part of a [TimingReport].
///
/// @param history empty if the member's version keeps none
/// @param receivedAt the time that the history's ages count from
public record MemberHistory(
    DescribeResponse described,
    Optional<DescribeTimingHistoryResponse> history,
    Instant receivedAt) {

  /// Fetches a member's status and timing history.
  public static MemberHistory fetch(Channel member) {
    DescribeResponse described = admin(member).describe(DescribeRequest.getDefaultInstance());
    try {
      DescribeTimingHistoryResponse history =
          admin(member).describeTimingHistory(DescribeTimingHistoryRequest.getDefaultInstance());
      return new MemberHistory(described, Optional.of(history), Instant.now());
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw failed;
      }
      return new MemberHistory(described, Optional.empty(), Instant.now());
    }
  }

  private static AdminGrpc.AdminBlockingStub admin(Channel member) {
    return AdminGrpc.newBlockingStub(member).withDeadlineAfter(Members.DESCRIBE_TIMEOUT);
  }

  DescribeTimingHistoryResponse historyOrEmpty() {
    return history.orElse(DescribeTimingHistoryResponse.getDefaultInstance());
  }

  Instant timeOf(long ageMillis) {
    return receivedAt.minusMillis(ageMillis);
  }
}
