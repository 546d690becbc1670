package io.coxswain.tools.command;

import io.coxswain.tools.standby.Promoter;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Resolves a conflict of two primaries.
@Command(
    name = "fence",
    description =
        "Fence the local cluster if both clusters are primaries and neither has taken over from the"
            + " other. It keeps its data, but rejects writes.")
final class FenceCommand implements Callable<Integer> {
  @Mixin PairOptions pair = new PairOptions();

  @Override
  public Integer call() throws IOException {
    pair.withPromoter(System.out::println, Promoter::fenceLocal);
    return 0;
  }
}
