package io.coxswain.testcontainers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/// The image in a container engine, as users of etcd's image run it.
@Tag("e2e")
class ContainersTest {
  private static final String PAIR = "\"key\":\"aw==\",\"value\":\"dg==\"";

  private final DockerImageName image =
      DockerImageName.parse(
          requireNonNull(System.getenv("COXSWAIN_IMAGE"), "Use testing/containers/run."));

  @Test
  void theImageAloneServesAndPassesItsHealthCheck() throws Exception {
    try (GenericContainer<?> member = new GenericContainer<>(image)) {
      member.waitingFor(Wait.forLogMessage(".*ready to serve client requests.*", 1)).start();

      assertThat(member.execInContainer("coxswain-store", "health").getExitCode()).isZero();
      assertThat(
              member
                  .execInContainer("coxswain-store", "health", "http://127.0.0.1:1")
                  .getExitCode())
          .isEqualTo(1);
      assertThat(member.getContainerInfo().getMounts())
          .anyMatch(mount -> String.valueOf(mount.getDestination()).equals("/var/lib/etcd"));
    }
  }

  @Test
  void etcdsDocumentedCommandWorks() throws Exception {
    try (CoxswainContainer member = new CoxswainContainer(image)) {
      member.withCommand("/usr/local/bin/etcd", "--name", "s1", "--data-dir", "/etcd-data").start();

      assertThat(post(member, "cluster/member/list", "")).contains("\"name\":\"s1\"");
    }
  }

  /// `command` in a pod, as in kubeadm's manifest, replaces the entrypoint.
  @Test
  void etcdIsOnThePath() throws Exception {
    try (CoxswainContainer member = new CoxswainContainer(image)) {
      member
          .withCreateContainerCmdModifier(create -> create.withEntrypoint("etcd", "--name=pod"))
          .start();

      assertThat(post(member, "cluster/member/list", "")).contains("\"name\":\"pod\"");
    }
  }

  @Test
  void threeMembersKeepAWriteWhenOneStops() throws Exception {
    try (Network network = Network.newNetwork()) {
      List<CoxswainContainer> members =
          CoxswainContainer.cluster(image, network, List.of("a", "b", "c"));
      try {
        Startables.deepStart(members).join();
        assertThat(post(members.getFirst(), "kv/put", PAIR)).contains("\"revision\":\"2\"");
        CoxswainContainer stopped = members.getFirst();
        stopped.getDockerClient().stopContainerCmd(stopped.getContainerId()).exec();

        assertThat(post(members.getLast(), "kv/range", "\"key\":\"aw==\"")).contains("dg==");
      } finally {
        members.forEach(CoxswainContainer::stop);
      }
    }
  }

  private static String post(CoxswainContainer member, String path, String fields)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest request =
          HttpRequest.newBuilder(member.clientUrl().resolve("/v3/" + path))
              .POST(HttpRequest.BodyPublishers.ofString("{" + fields + "}"))
              .build();
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
