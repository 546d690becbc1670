package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.RealEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members find each other through a real etcd, and get the IDs that etcd's members get from the same flags.
class DiscoveryOracleIT {
  private static final String REGISTRY = "/_etcd/registry/token/";

  @TempDir Path directory;
  private final List<MemberProcess> all = new ArrayList<>();

  @AfterEach
  void stop() {
    all.forEach(MemberProcess::close);
  }

  @Test
  void membersBootstrapAsThoseOfEtcdDo() throws Exception {
    MemberProcess service = member("service", FreePorts.url(), List.of());
    service.useProgram(List.of(RealEtcd.program().toString()));
    List<String> discovery =
        List.of("--discovery-token=token", "--discovery-endpoints=" + service.address());
    Map<String, String> peerUrls = Map.of("a", FreePorts.url(), "b", FreePorts.url());
    MemberProcess a = member("a", peerUrls.get("a"), discovery);
    MemberProcess b = member("b", peerUrls.get("b"), discovery);

    a.start();
    a.await("a to report the unreachable service", () -> a.log().contains("waiting for discovery"));
    a.expectExit();
    service.start();
    assertThat(a.awaitExit()).isEqualTo(1);
    assertThat(a.log()).contains("etcdctl put " + REGISTRY + "_config/size 3");

    var _ = service.put(REGISTRY + "_config/size", "2");
    startTogether(a, b);
    List<String> members = a.content().members();
    Map<String, String> registered = service.pairs(REGISTRY, REGISTRY + "~");
    assertThat(registered).hasSize(3);

    MemberProcess surplus = member("c", FreePorts.url(), discovery);
    surplus.start();
    surplus.expectExit();
    assertThat(surplus.awaitExit()).isEqualTo(1);
    assertThat(surplus.log()).contains("cluster is full");

    service.kill();
    b.kill();
    startTogether(b);
    assertThat(a.content().members()).isEqualTo(members);

    service.start();
    service.awaitLeader();
    for (MemberProcess member : List.of(a, b)) {
      member.kill();
      member.wipe();
      member.useProgram(List.of(RealEtcd.program().toString()));
    }
    startTogether(a, b);
    assertThat(a.content().members()).isEqualTo(members);
    assertThat(service.pairs(REGISTRY, REGISTRY + "~")).isEqualTo(registered);
  }

  private static void startTogether(MemberProcess... members)
      throws IOException, InterruptedException {
    for (MemberProcess member : members) {
      member.start();
    }
    for (MemberProcess member : members) {
      member.awaitLeader();
      member.await("it to be ready", () -> member.log().contains("ready to serve client requests"));
    }
  }

  private MemberProcess member(String name, String peerUrl, List<String> more) {
    List<String> flags = new ArrayList<>(more);
    flags.addAll(
        List.of("--listen-peer-urls=" + peerUrl, "--initial-advertise-peer-urls=" + peerUrl));
    if (more.isEmpty()) {
      flags.add("--initial-cluster=" + name + "=" + peerUrl);
    }
    int port = FreePorts.one();
    flags.add("--listen-client-urls=" + FreePorts.url(port));
    flags.add("--advertise-client-urls=" + FreePorts.url(port));
    MemberProcess member = new MemberProcess(name, directory.resolve(name), port, flags);
    all.add(member);
    return member;
  }
}
