package io.coxswain.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd("Without Kubernetes, coxswain shows the members, users and failures from one endpoint.")
class CommandLineTest {
  private static final String ENDPOINT = "--endpoints=127.0.0.1:23791";

  private static Commands.Answer run(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(program, ENDPOINT));
    command.addAll(List.of(arguments));
    return Commands.run(command);
  }

  private static Commands.Answer coxswain(String... arguments) {
    return run(TestBed.inRepository("cli/target/coxswain/bin/coxswain"), arguments);
  }

  @Test
  void threeMembersAsProcesses(@TempDir Path directory) throws IOException {
    Process three =
        new ProcessBuilder(TestBed.inRepository("deploy/local/three"))
            .redirectErrorStream(true)
            .start();
    try {
      List<String> printed = new ArrayList<>();
      Iterator<String> lines = three.inputReader(UTF_8).lines().iterator();
      while (printed.stream().noneMatch(line -> line.contains("are ready")) && lines.hasNext()) {
        printed.add(lines.next());
      }
      assertThat(String.join("\n", printed))
          .containsSubsequence(
              "the leader raised the election timeout",
              "ROUND TRIP",
              "the delay is removed",
              "are ready");
      assertThat(run(TestBed.etcdctl(), "member", "list").ok())
          .as("the peer URLs, without relays")
          .contains("127.0.0.1:23801", "127.0.0.1:23802", "127.0.0.1:23803");
      assertThat(coxswain("move-leader", "--to", "two").ok()).contains("two is the leader");
      assertThat(coxswain("status").ok()).containsPattern("two +leader").contains("three");
      coxswain("put", "app/greeting", "ahoy").ok();
      assertThat(coxswain("get", "app/greeting").ok()).contains("ahoy");
      assertThat(coxswain("ls").ok()).contains("1  app/");
      topNamesWhatIsBusyAndLarge();

      String snapshot = directory.resolve("snapshot.db").toString();
      coxswain("backup", "--to", snapshot).ok();
      Commands.run(TestBed.program("etcdutl"), "snapshot", "status", snapshot).ok();

      three
          .descendants()
          .filter(one -> one.info().arguments().map(List::of).orElse(List.of()).contains("three"))
          .forEach(ProcessHandle::destroyForcibly);
      Commands.Answer diagnosis = coxswain("diagnose");
      assertThat(diagnosis.text()).contains("MemberSilent (three)");
      assertThat(diagnosis.exitCode()).isEqualTo(2);
    } finally {
      three.toHandle().destroy();
      three.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
  }

  private static void topNamesWhatIsBusyAndLarge() throws IOException {
    run(TestBed.etcdctl(), "put", "/big/blobs/one", "x".repeat(100_000)).ok();
    Process watcher =
        new ProcessBuilder(
                TestBed.etcdctl(), ENDPOINT, "watch", "--prefix", "/app/flags/", "--rev=1")
            .start();
    try {
      run(TestBed.etcdctl(), "put", "/app/flags/a", "1").ok();
      assertThat(watcher.inputReader(UTF_8).readLine()).isEqualTo("PUT");
      CompletableFuture<String> top =
          CompletableFuture.supplyAsync(() -> coxswain("top", "--seconds=3", "-o", "json").ok());
      while (!top.isDone()) {
        run(TestBed.etcdctl(), "get", "/big/blobs/one").ok();
      }
      JsonNode report = new ObjectMapper().readTree(top.join().substring(top.join().indexOf('{')));

      assertThat(report.at("/prefixes/0/name").asText()).isEqualTo("/big/blobs/");
      assertThat(
              report.at("/prefixes/0/bytesOut").asDouble()
                  / report.at("/prefixes/0/reads").asDouble())
          .isBetween(100_000.0, 101_000.0);
      assertThat(report.at("/clients/0/name").asText()).isEqualTo("127.0.0.1");
      assertThat(report.at("/clients/0/watchers").asLong()).isEqualTo(1);
      assertThat(report.at("/largestKeys/0/name").asText()).isEqualTo("/big/blobs/one");
    } finally {
      watcher.destroy();
    }
  }
}
