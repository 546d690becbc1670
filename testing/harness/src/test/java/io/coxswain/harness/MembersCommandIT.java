package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `testing/bin/members`, with a shell in place of a member.
@Timeout(300)
class MembersCommandIT {
  @TempDir Path directory;
  private Process command;
  private BufferedReader responses;
  private Writer requests;

  @BeforeEach
  void startCommand() throws IOException {
    command = new ProcessBuilder(Checkout.root().resolve("testing/bin/members").toString()).start();
    responses = command.inputReader(UTF_8);
    requests = command.outputWriter(UTF_8);
    assertThat(responses.readLine()).isEqualTo("ready");
  }

  @AfterEach
  void stopCommand() {
    command.destroy();
  }

  private long start(String script, String fields) throws IOException {
    requests.write(
        "program=sh&program=-c&program=%s&program=sh&log=%s%s\n"
            .formatted(
                URLEncoder.encode(script, UTF_8),
                URLEncoder.encode(directory.resolve("log").toString(), UTF_8),
                fields));
    requests.flush();
    return Long.parseLong(responses.readLine().replace("started ", ""));
  }

  @Test
  void aProcessGetsItsUrlsArgumentsAndVariablesButNoTestOptions() throws IOException {
    long pid =
        start(
            "echo \"$* [$COXSWAIN_STORE_JAVA_OPTS]\"; exit 3",
            "&client=c&listen-peer=l&advertised-peer=a&initial-cluster=m%3Da&argument=one+two"
                + "&variable=COXSWAIN_STORE_JAVA_OPTS%3D-Da%3Db");

    assertThat(responses.readLine()).isEqualTo("exited " + pid + " 3");
    assertThat(directory.resolve("log"))
        .hasContent(
            String.join(" ", new MemberUrls("c", "l", "a").flags("m=a")) + " one two [-Da=b]");
  }

  @Test
  void theEndOfTheInputKillsTheProcesses() throws Exception {
    long pid = start("exec sleep 600", "");
    ProcessHandle.Info running = ProcessHandle.of(pid).orElseThrow().info();
    assertThat(running.command()).isPresent();

    requests.close();

    assertThat(command.waitFor()).isZero();
    // A killed process that nobody has reaped has no command.
    new Poller(List.of())
        .until(
            "the process to be killed",
            () -> ProcessHandle.of(pid).flatMap(left -> left.info().command()).isEmpty());
  }
}
