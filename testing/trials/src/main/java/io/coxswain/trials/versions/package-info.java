/// **versions: members and backup tools of released commits, beside those of this checkout.**
///
/// A [Build] is one version's launcher. [MixedCluster] restarts members with another build and forces snapshot transfers between
/// builds. [ClusterFeatureLevel] raises its level.
/// [BackupAgent] runs the agent of any build on one archive, and [Restores] restores it with the tools of any build.
/// [SampleData], [LevelTwoData] and [LevelThreeData] are the content that must survive, and
/// [CheckedLoad] is the clients that run meanwhile. [GoldenZip] packs golden files.
///
/// Start reading at: [UpgradeRun], which combines them.
@NullMarked
package io.coxswain.trials.versions;

import org.jspecify.annotations.NullMarked;
