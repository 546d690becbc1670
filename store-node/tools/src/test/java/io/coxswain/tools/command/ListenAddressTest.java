package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.tools.process.StatusServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ListenAddressTest {
  @ParameterizedTest
  @ValueSource(classes = {RunCommand.class, RestoreBackupCommand.class, ImportCommand.class})
  void everyCommandWithAPortHasTheOption(Class<?> command) {
    assertThat(new CommandLine(command).getCommandSpec().optionsMap())
        .containsKeys("--port", "--listen-address");
  }

  @Test
  void theDefaultIsAllAddresses() {
    assertThat(new ListenAddress().withPort(2382).getAddress().isAnyLocalAddress()).isTrue();
  }

  /// A server on all addresses could not share its port with another socket.
  @Test
  void theServerBindsOnlyTheGivenAddress() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      InetSocketAddress address =
          CommandLine.populateCommand(new ListenAddress(), "--listen-address=127.0.0.2")
              .withPort(other.getLocalPort());
      try (StatusServer _ = new StatusServer(address, AgentReport::getDefaultInstance);
          Socket client = new Socket(address.getAddress(), address.getPort())) {
        assertThat(client.isConnected()).isTrue();
        assertThatThrownBy(() -> new StatusServer(address, AgentReport::getDefaultInstance))
            .hasMessageContainingAll("cannot listen on 127.0.0.2", "--listen-address");
      }
    }
  }
}
