package io.coxswain.cli.report;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.cli.cluster.Reply;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Tells a leader that commits nothing from one that was elected after the last health check.
final class StallCheck {
  private static final Duration NEXT_HEALTH_CHECK = Duration.ofSeconds(1);

  private StallCheck() {}

  /// Describes the members, and does so again after a pause if they report a stall.
  static List<Reply<DescribeResponse>> confirmed(
      Supplier<List<Reply<DescribeResponse>>> describe, Consumer<Duration> pause) {
    List<Reply<DescribeResponse>> first = describe.get();
    if (!isReported(first)) {
      return first;
    }
    pause.accept(NEXT_HEALTH_CHECK);
    return describe.get();
  }

  /// Whether the most up-to-date member has a leader that does not work.
  static boolean isReported(List<Reply<DescribeResponse>> replies) {
    return replies.stream()
        .flatMap(reply -> reply.response().stream())
        .max(Facts.BY_FRESHNESS)
        .filter(member -> member.getRaft().getLeaderId() != 0)
        .filter(member -> member.hasHealth() && !member.getHealth().getLeaderWorks())
        .isPresent();
  }
}
