package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.base.tls.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three members as processes whose peers need certificates.
@Timeout(600)
class TlsPeersIT {
  private static final List<String> NAMES = List.of("a", "b", "c");

  @TempDir Path directory;
  private TestCertificate authority;
  private ProcessCluster cluster;
  private long revision = 1;

  @BeforeEach
  void configure() throws Exception {
    authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("peer"), "secp384r1", "peer");
    cluster =
        new ProcessCluster(
            directory,
            NAMES,
            List.of(
                "--peer-cert-file=" + directory.resolve("peer.crt"),
                "--peer-key-file=" + directory.resolve("peer.key"),
                "--peer-trusted-ca-file=" + directory.resolve("ca.crt"),
                "--peer-cert-allowed-cn=peer"));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static String https(String url) {
    return url.replace("http://", "https://");
  }

  private void requireWrites(String member) {
    assertThat(cluster.member(member).put("k", "v")).isEqualTo(++revision);
  }

  /// Members take both on one port, then are called by https one after the other, and at last refuse what is plain. Two of three are there at any
  /// moment.
  @Test
  void aRunningClusterGoesFromHttpToHttps() throws Exception {
    for (String name : NAMES) {
      String plain = cluster.peerUrl(name);
      cluster.member(name).start("--listen-peer-urls=%s,%s".formatted(plain, https(plain)));
    }
    for (MemberProcess member : cluster.members()) {
      member.awaitLeader();
    }
    requireWrites("a");
    for (Member member : members()) {
      callByHttps(member);
      requireWrites("c");
    }
    authority.issue(
        directory.resolve("peer"), "RSA2048", "peer"); // a certificate may be renewed at any time
    for (String name : NAMES) {
      MemberProcess restarted = cluster.member(name);
      restarted.stop();
      restarted.start("--listen-peer-urls=" + https(cluster.peerUrl(name)));
      restarted.awaitLeader();
      requireWrites(name);
    }
    assertThat(members())
        .allSatisfy(member ->
            assertThat(member.getPeerURLsList()).singleElement().asString().startsWith("https://"));
  }

  private List<Member> members() {
    return cluster
        .member("a")
        .cluster()
        .memberList(MemberListRequest.getDefaultInstance())
        .getMembersList();
  }

  private void callByHttps(Member member) {
    var _ =
        cluster
            .member("b")
            .cluster()
            .memberUpdate(
                MemberUpdateRequest.newBuilder()
                    .setID(member.getID())
                    .addPeerURLs(https(member.getPeerURLs(0)))
                    .build());
  }
}
