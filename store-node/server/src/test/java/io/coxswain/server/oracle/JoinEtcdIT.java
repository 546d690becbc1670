package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.FreePorts;
import io.coxswain.harness.Poller;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.SingleMember;
import io.coxswain.harness.StoreProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinEtcdIT {
  @TempDir Path directory;

  @Test
  void aMemberThatIsAddedToEtcdSaysHowToMigrate() throws Exception {
    String theirs = FreePorts.url();
    String peer = FreePorts.url();
    String client = FreePorts.url();
    try (SingleMember _ = RealEtcd.startAt(directory, FreePorts.url(), theirs);
        StoreProcess member =
            new StoreProcess(
                "b",
                directory.resolve("b.log"),
                List.of(
                    "--name=b",
                    "--data-dir=" + directory.resolve("b"),
                    "--listen-client-urls=" + client,
                    "--advertise-client-urls=" + client,
                    "--listen-peer-urls=" + peer,
                    "--initial-advertise-peer-urls=" + peer,
                    "--initial-cluster=default=%s,b=%s".formatted(theirs, peer),
                    "--initial-cluster-state=existing"))) {
      member.start();
      new Poller(List.of(member))
          .until(
              "the member to say why it waits", () -> member.log().contains("waiting for other"));
      assertThat(member.log()).contains("cannot be mixed", "docs/migrate-from-etcd.md");
    }
  }
}
