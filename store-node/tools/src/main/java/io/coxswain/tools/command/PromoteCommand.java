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
      names = "--unfence",
      description =
          "With --force, promote a fenced cluster whose successor is lost. All writes of the"
              + " successor are lost.")
  boolean unfence;

  @Option(
      names = "--dry-run",
      description = "Only check whether the standby could take over now. It works in either site.")
  boolean dryRun;

  @Option(
      names = "--bump-revision",
      description =
          "With --force, start this far above the highest known revision of either cluster, and"
              + " mark the history as compacted. It must exceed the number of lost revisions."
              + " Default: ${DEFAULT-VALUE}.")
  long bump = Promoter.BUMP_REVISION;

  @Override
  public Integer call() throws IOException {
    if (unfence && !force) {
      return Commands.fail("--unfence needs --force");
    }
    if (dryRun && force) {
      return Commands.fail("--dry-run checks a planned switchover; omit --force");
    }
    if (force && bump < 1) {
      return Commands.fail("--bump-revision must be at least 1");
    }
    try {
      pair.withPromoter(PromoteCommand::print, this::run);
    } finally {
      // Print the certificate warnings last, because the expiry of the other site's certificate is
      // known only after a call to its cluster.
      pair.certificateWarnings().forEach(warning -> print("WARNING: " + warning));
    }
    return 0;
  }

  private void run(Promoter promoter) throws IOException {
    if (dryRun) {
      promoter.dryRun();
    } else if (force) {
      promoter.forcePromotion(bump, unfence);
    } else {
      promoter.switchOver();
    }
  }

  private static void print(String line) {
    System.out.println(SafeText.document(line));
  }
}
