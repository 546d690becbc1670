package io.coxswain.trials.scenario;

import io.coxswain.harness.HarnessFailure;
import io.coxswain.trials.Report;
import io.coxswain.trials.Workplace;
import io.coxswain.trials.versions.SwapRun;
import io.grpc.StatusRuntimeException;

/// Replaces etcd by this checkout in the same data directories, and returns to etcd.
///
/// ```
/// testing/trials/swap [FAMILY]...
/// ```
public final class Swap {
  private Swap() {}

  public static void main(String[] arguments) throws Exception {
    Report report = new Report();
    try (SwapRun run = new SwapRun(Workplace.fresh(), report)) {
      run.run();
      report.say("passed");
    } catch (HarnessFailure | StatusRuntimeException failed) {
      report.say(
          "FAILED: %s%nThe data and logs are in %s"
              .formatted(failed.getMessage(), Workplace.path()));
      System.exit(1);
    }
  }
}
