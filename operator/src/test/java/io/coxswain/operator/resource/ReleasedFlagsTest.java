package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.CompactionSpec;
import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A program exits on a flag that it does not know, so the pods of a cluster that is rolled back may use only the flags of that release.
class ReleasedFlagsTest {
  private static final Path RELEASED =
      Path.of(
          System.getProperty("coxswain.root"), "operator/src/test/resources/released-flags.txt");

  @Test
  void membersAndTheBackupAgentGetOnlyFlagsOfTheOldestRollbackTarget() throws IOException {
    ModelCluster cluster = ModelCluster.applied(3);
    cluster.version = "0.2.0";
    cluster.tls = TlsSpec.STANDARD;
    cluster.store = new StoreSpec("100Mi", new CompactionSpec("1h"), "12h", 4_194_304, 1024, "5s");
    BackupStorageSpec.S3 s3 =
        new BackupStorageSpec.S3(
            "b", "p", "https://s3.example", "r", true, "keys", null, "ca", "aws:kms", "k");
    cluster.helpers.backup =
        new BackupSpec(
            new BackupStorageSpec(s3, null, "key"),
            "30 3 * * *",
            new BackupSpec.Retention(3, "2w"),
            false,
            true,
            null);
    assertThat(new ModelWorld(cluster).settle()).isTrue();
    ClusterView view = ModelViews.of(cluster);

    List<String> member =
        StatefulSets.template(view, Objects.requireNonNull(view.status().version()), "")
            .getSpec()
            .getContainers()
            .getFirst()
            .getArgs();
    Stream<String> agent = view.objects().stream().flatMap(object -> object.arguments().stream());

    assertThat(
            Stream.concat(member.stream(), agent)
                .filter(argument -> argument.startsWith("--"))
                .map(flag -> flag.replaceFirst("=.*", "")))
        .contains("--peer-cert-file", "--s3-kms-key-id")
        .isSubsetOf(Files.readString(RELEASED).split("\\s+", -1));
  }
}
