package io.coxswain.tools.command;

import io.coxswain.api.text.SafeText;
import io.coxswain.tools.standby.Promoter;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Promotes a standby.
@Command(
    name = "promote",
    description =
        "Make the local cluster the primary, and the remote one its standby. No write is lost. If"
            + " the command is interrupted, run it again.")
final class PromoteCommand implements Callable<Integer> {
  @Mixin PairOptions pair = new PairOptions();

  @Option(
      names = "--force",
      description =
          "Promote without the primary. Its writes that were not replicated are lost, and it"
              + " accepts writes until it can be reached and fenced.")
  boolean force;

  @Option(
      names = "--bump-revision",
      description =
          "With --force, add this number to the revision and mark the history as compacted. It must"
              + " exceed the number of lost revisions. Default: ${DEFAULT-VALUE}.")
  long bump = Promoter.BUMP_REVISION;

  @Override
  public Integer call() throws IOException {
    pair.promote(force, bump, step -> System.out.println(SafeText.document(step)));
    return 0;
  }
}
