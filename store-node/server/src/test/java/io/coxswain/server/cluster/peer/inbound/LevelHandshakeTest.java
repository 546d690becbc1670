package io.coxswain.server.cluster.peer.inbound;

import static io.coxswain.server.cluster.peer.PeerUnderTest.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.Probe;
import io.coxswain.api.peer.Route;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.cluster.peer.PeerUnderTest;
import io.coxswain.server.cluster.peer.codec.EnvelopeStreams;
import io.coxswain.server.cluster.peer.identity.PeerIdentity;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class LevelHandshakeTest {
  private static final Route CURRENT = new PeerIdentity(CLUSTER, 2, 22).routeTo(1);

  private PeerUnderTest member;
  private ManagedChannel channel;

  @BeforeEach
  void listen(@TempDir Path directory) throws IOException {
    member = new PeerUnderTest(directory, CLUSTER, 1, 11).listen();
    channel = NettyChannelBuilder.forAddress("127.0.0.1", member.port()).usePlaintext().build();
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    member.close();
  }

  @Test
  void aMemberOfThePreviousReleaseIsAcceptedUntilTheLevelRises() throws Exception {
    int previous = FeatureLevel.OF_PREVIOUS_RELEASE.number();
    Route released = CURRENT.toBuilder().setSupportedFeatureLevel(previous).build();
    member.level = FeatureLevel.OF_PREVIOUS_RELEASE;
    BlockingClientCall<Envelope, Envelope> stream = open(released);
    assertThat(stream.read().getRoute().getFeatureLevel()).isEqualTo(previous);

    member.level = FeatureLevel.HIGHEST;

    String why =
        "member 2 supports only feature level %d, and the cluster is at level %d"
            .formatted(previous, FeatureLevel.HIGHEST.number());
    stream.write(Envelope.newBuilder().setProbe(Probe.getDefaultInstance()).build());
    assertThatThrownBy(stream::read).hasMessageContaining(why);
    assertThatThrownBy(open(released)::read).hasMessageContaining(why);
  }

  /// Releases 0.1 and 0.2 send no level.
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void aMemberBeforeThePreviousReleaseIsRejectedAlsoAtLevelOne(int supported) {
    Route outdated = CURRENT.toBuilder().setSupportedFeatureLevel(supported).build();

    assertThatThrownBy(() -> open(outdated).read())
        .hasMessageContainingAll("member 2 runs a release that is too old", "stop all members");
  }

  @Test
  void aMemberThatHasNotAppliedTheRaiseYetIsAccepted() throws Exception {
    member.level = FeatureLevel.TWO;

    assertThat(open(CURRENT).read().getRoute().getFeatureLevel()).isEqualTo(2);
  }

  @Test
  void aMemberAcceptsNothingFromAClusterThatIsTooNewForIt() throws Exception {
    int next = FeatureLevel.HIGHEST.number() + 1;
    Route upgraded = CURRENT.toBuilder().setSupportedFeatureLevel(next).build();
    assertThat(open(upgraded).read().hasRoute()).isTrue();

    assertThatThrownBy(open(upgraded.toBuilder().setFeatureLevel(next).build())::read)
        .hasMessageContainingAll("member 1 supports only", "[FORMAT_TOO_NEW]");
  }

  private BlockingClientCall<Envelope, Envelope> open(Route route) throws Exception {
    BlockingClientCall<Envelope, Envelope> stream = EnvelopeStreams.openControl(channel);
    stream.write(Envelope.newBuilder().setRoute(route).build());
    return stream;
  }
}
