package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.fault.StoreFault;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ListenPortsTest {
  @Test
  void anAddressInUseIsNamedInOneLineTogetherWithItsFlag() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI url = URI.create("http://127.0.0.1:" + taken.getLocalPort());
      assertThatThrownBy(() -> open(url, "--listen-client-urls"))
          .isInstanceOf(StoreFault.class)
          .hasMessage(
              "This member cannot listen on %s, because the address is already in use. Stop the process that uses the address, or set --listen-client-urls to another address. [ADDRESS_UNUSABLE]"
                  .formatted(url));
    }
  }

  @Test
  void anAddressOfAnotherMachineIsRefusedWithTheSystemsReason() {
    assertThatThrownBy(() -> open(URI.create("http://192.0.2.1:2379"), "--listen-peer-urls"))
        .isInstanceOf(StoreFault.class)
        .hasCauseInstanceOf(BindException.class)
        .hasMessageContaining("http://192.0.2.1:2379, because ")
        .hasMessageEndingWith("[ADDRESS_UNUSABLE]");
  }

  private static void open(URI url, String flag) {
    ListenPorts.openAll(
        List.of(url),
        flag,
        Optional.empty(),
        (address, _) -> {
          try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return address;
          }
        },
        (_, _) -> {});
  }
}
