package io.coxswain.tools.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.harness.FreePorts;
import io.coxswain.tools.process.StatusServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayedStoreTest {
  @TempDir Path directory;
  private final int port = FreePorts.one();
  private final byte[] content = new byte[3 << 20];
  private DirectoryStore store;
  private StatusServer server;

  @BeforeEach
  void serve() throws IOException {
    new Random(1).nextBytes(content);
    store = new DirectoryStore(directory.resolve("backups"));
    Path file = Files.write(directory.resolve("outside"), content);
    store.put("c1/snapshots/a+b=1:2.gz", file);
    store.put("c1/snapshots/c.gz", file);
    server =
        new StatusServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            AgentReport::getDefaultInstance);
    server.serveAuthenticated(
        StorageRelay.PATH, () -> "token", new StorageRelay(store, () -> "secret".getBytes(UTF_8)));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private RelayedStore relayed(String token, String secret) {
    return new RelayedStore(
        URI.create(FreePorts.url(port)), "/claims/bk", () -> token, () -> secret.getBytes(UTF_8));
  }

  @Test
  void showsWhatTheDirectoryHolds() throws IOException {
    RelayedStore relayed = relayed("token", "secret");
    assertThat(relayed.list("")).containsExactly("c1/");
    assertThat(relayed.list("c1/snapshots/")).containsExactly("a+b=1:2.gz", "c.gz");
    assertThat(relayed.listPage("c1/snapshots/", "a+b=1:2.gz")).containsExactly("c.gz");
    assertThat(relayed.list("c2/")).isEmpty();
    relayed.get("c1/snapshots/a+b=1:2.gz", directory.resolve("copy"));
    assertThat(directory.resolve("copy")).hasBinaryContent(content);
  }

  @Test
  void needsTheTokenAndTheSecret() {
    assertThatThrownBy(() -> relayed("other", "secret").list("")).hasMessageContaining("403");
    assertThatThrownBy(() -> relayed("token", "other").list("")).isInstanceOf(StorageFailure.class);
  }

  @Test
  void servesOnlyFilesInTheDirectory() {
    for (String key :
        new String[] {"missing", "../outside", directory.resolve("outside").toString()}) {
      assertThatThrownBy(() -> relayed("token", "secret").get(key, directory.resolve("copy")))
          .as(key)
          .hasMessageContaining("it does not exist");
    }
  }
}
