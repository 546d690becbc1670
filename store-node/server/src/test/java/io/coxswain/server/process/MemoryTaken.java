package io.coxswain.server.process;

import io.coxswain.harness.MemberProcess;
import io.coxswain.server.base.metrics.LimitMetric;
import io.coxswain.server.base.metrics.MetricText;
import io.coxswain.server.limits.memory.Share;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Reads from a member's metrics how many bytes it has taken of one share of its memory.
final class MemoryTaken {
  private MemoryTaken() {}

  static double of(MemberProcess member, Share share) throws InterruptedException {
    try {
      return MetricText.of(member.clientUrl())
          .value(LimitMetric.MEMORY_TAKEN, "share=" + share.label());
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }
}
