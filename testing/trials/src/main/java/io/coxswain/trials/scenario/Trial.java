package io.coxswain.trials.scenario;

import com.google.common.base.Throwables;
import io.coxswain.harness.HarnessFailure;
import io.coxswain.trials.Report;
import io.coxswain.trials.Workplace;
import io.grpc.StatusRuntimeException;
import picocli.CommandLine;

/// The main class of a script. Picocli sets its `@Option` fields.
@CommandLine.Command
abstract class Trial {
  final Report report = new Report();

  abstract void run() throws Exception;

  /// The line that follows the reason for a failure.
  String advice() {
    return "The data and logs are in " + Workplace.path();
  }

  /// The launcher calls this method on a new instance of the subclass.
  public final void main(String[] arguments) throws Exception {
    CommandLine command =
        new CommandLine(this).setCommandName(getClass().getNestHost().getSimpleName());
    try {
      command.setOverwrittenOptionsAllowed(true).parseArgs(arguments);
      run();
      report.say("passed");
    } catch (CommandLine.ParameterException invalid) {
      System.err.printf("%s%n%s", invalid.getMessage(), command.getHelp().fullSynopsis());
      System.exit(1);
    } catch (HarnessFailure | StatusRuntimeException failed) {
      String reason =
          failed instanceof HarnessFailure
              ? failed.getMessage()
              : Throwables.getStackTraceAsString(failed);
      report.say("FAILED: %s%n%s".formatted(reason, advice()));
      System.exit(1);
    }
  }

  final void requireAtLeast(String option, long value, long min) {
    if (value < min) {
      throw new CommandLine.ParameterException(
          new CommandLine(this), "%s %d is less than %d".formatted(option, value, min));
    }
  }
}
