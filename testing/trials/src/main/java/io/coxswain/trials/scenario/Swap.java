package io.coxswain.trials.scenario;

import io.coxswain.trials.Workplace;
import io.coxswain.trials.versions.SwapRun;

/// Replaces etcd by this checkout in the same data directories, and returns to etcd.
///
/// ```
/// testing/trials/swap [FAMILY]...
/// ```
public final class Swap extends Trial {
  @Override
  void run() throws Exception {
    try (SwapRun run = new SwapRun(Workplace.fresh(), report)) {
      run.run();
    }
  }
}
