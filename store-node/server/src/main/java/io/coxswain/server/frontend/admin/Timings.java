package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.DescribeTimingHistoryResponse;
import io.coxswain.api.admin.SetTimingResponse;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.raft.Timing;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Changes the replicated heartbeat interval and election timeout, and reports the measurements
/// from which they are derived.
public interface Timings {

  /// Proposes new timeouts. The epoch of `next` must follow the epoch that the caller last read.
  ///
  /// @return the timing in effect after the proposal is applied, which is `next` unless a
  ///     concurrent change was applied first; on an error, the future fails with `RequestFailed`
  CompletableFuture<SetTimingResponse> propose(Timing next);

  /// Returns why this member's measurements rule out `next`, or empty if it may be proposed.
  Optional<String> rejectionReason(Timing next);

  /// Sets the tuning policy. The result completes when [#assessment()] reflects it.
  ///
  /// @throws IllegalArgumentException if no timing can satisfy the policy
  CompletableFuture<Void> setPolicy(TimingPolicy policy);

  /// Returns this member's telemetry, which is at most two seconds old.
  Telemetry telemetry();

  /// Returns the latest assessment that this member has computed or received.
  Assessment assessment();

  /// This member's last hour of measurements and timeouts.
  DescribeTimingHistoryResponse history();
}
