package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
  /// A machine without a network has none; one with a network must not take another's, or its loopback.
  @Test
  void theMachinesAddressIsOneThatOthersCanDial() throws Exception {
    Optional<String> own = HostAddresses.defaultRouteAddress();

    if (own.isPresent()) {
      InetAddress address = InetAddress.getByName(own.get());
      assertThat(NetworkInterface.getByInetAddress(address)).isNotNull();
      assertThat(address.isLoopbackAddress()).isFalse();
    }
  }

  @Test
  void aNameThatNobodyHasLeadsNowhere() {
    assertThat(HostAddresses.resolve("127.0.0.1")).contains("127.0.0.1");
    assertThat(HostAddresses.resolve("nobody.invalid")).isEmpty();
  }
}
