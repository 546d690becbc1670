package io.coxswain.harness;

import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Delays the traffic between the running members of a cluster on loopback, without root. It points each member's peer URL at a [Relay], and
/// afterwards back at the member, so that no relay stays in the path.
public final class PeerDelay {
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);

  private final ManagedChannel channel;
  private final Poller poller = new Poller(List.of(), Duration.ofSeconds(30));
  private final List<Relay> relays = new ArrayList<>();

  private PeerDelay(ManagedChannel channel) {
    this.channel = channel;
  }

  /// For `deploy/local/three`. Prints `delayed` once the delay is in force, and removes it when standard input has a line or is closed.
  ///
  /// @param arguments the client port of one member, and the milliseconds to add each way
  public static void main(String[] arguments) throws IOException, InterruptedException {
    PeerDelay delay = new PeerDelay(MemberProcess.connect(Integer.parseInt(arguments[0])));
    List<Member> members = delay.members();
    try {
      delay.add(members, Duration.ofMillis(Long.parseLong(arguments[1])));
      System.out.println("delayed");
      var _ = System.in.read();
    } finally {
      delay.remove(members);
    }
  }

  private List<Member> members() throws InterruptedException {
    MemberListRequest all = MemberListRequest.getDefaultInstance();
    return poller.await(
        "the member list",
        () -> new Poller.Seen.Found<>(cluster().memberList(all).getMembersList()));
  }

  private void add(List<Member> members, Duration eachWay)
      throws IOException, InterruptedException {
    LinkRules rules = new LinkRules();
    Rule late = new Rule(false, eachWay.toNanos(), 0);
    for (Member member : members) {
      // All links get the same delay, so the relay need not know which member has dialed.
      rules.set(new Way(Dialers.UNKNOWN, member.getName()), late);
      rules.set(new Way(member.getName(), Dialers.UNKNOWN), late);
      int port = URI.create(member.getPeerURLs(0)).getPort();
      Relay relay = Relay.to(member.getName(), port, rules, new Dialers(Map::of));
      relays.add(relay);
      setPeerUrls(member, List.of("http://127.0.0.1:" + relay.port()));
    }
  }

  private void remove(List<Member> members) throws InterruptedException {
    for (Member member : members) {
      setPeerUrls(member, member.getPeerURLsList());
    }
    relays.forEach(Relay::close);
    channel.shutdownNow();
  }

  private void setPeerUrls(Member member, List<String> urls) throws InterruptedException {
    MemberUpdateRequest update =
        MemberUpdateRequest.newBuilder().setID(member.getID()).addAllPeerURLs(urls).build();
    poller.until(
        "%s to get the peer URLs %s".formatted(member.getName(), urls),
        () -> cluster().memberUpdate(update).hasHeader());
  }

  private ClusterGrpc.ClusterBlockingStub cluster() {
    return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_MAX);
  }
}
