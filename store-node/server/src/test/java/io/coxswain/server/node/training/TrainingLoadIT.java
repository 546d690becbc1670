package io.coxswain.server.node.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.SingleMember;
import io.coxswain.server.node.warmup.HttpWorkload;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The warm-up and the build tolerate failed requests, so only this test notices a wrong one.
class TrainingLoadIT {
  @Test
  void aMemberAcceptsTheHttpRequestsRepeatedlyAndThenTheLogins(@TempDir Path directory)
      throws Exception {
    try (SingleMember member = SingleMember.start(directory)) {
      URI url = URI.create(member.clientUrl());
      var address = new InetSocketAddress(url.getHost(), url.getPort());

      assertThat(HttpWorkload.REQUESTS).allMatch(request -> request.trySendTo(address));
      assertThat(TrainingLoad.runHttpAndLogins(address)).as("failed calls").isZero();
      assertThat(HttpWorkload.Request.post("kv/put", "{'key':'aw=='}").trySendTo(address))
          .as("a put without a token succeeds")
          .isFalse();
    }
  }
}
