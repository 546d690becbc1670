/// **scenario: the fault-injection tests, one main class for each script in `testing/trials`.**
///
/// [Chaos], [PowerLoss], [Disks], [BigSnapshot], [Rude] and [Upgrade] each start a cluster, combine a workload with faults, and check the
/// result. A test that fails prints the reason and exits with code 1. [RecordGolden] writes the golden files of a release.
///
/// Start reading at: [Chaos].
@NullMarked
package io.coxswain.trials.scenario;

import org.jspecify.annotations.NullMarked;
