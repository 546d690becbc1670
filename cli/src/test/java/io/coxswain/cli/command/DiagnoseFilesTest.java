package io.coxswain.cli.command;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.coxswain.cli.screen.ByteStreams;
import io.coxswain.cli.screen.Style;
import io.coxswain.cli.screen.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `diagnose` on etcd's saved logs and metrics. Findings are listed with `?` for a warning.
class DiagnoseFilesTest {
  private static final String SLOW_FSYNC =
      zap("slow fdatasync", "'took':'1.5s','expected-duration':'1s'");

  @TempDir Path directory;

  private record Result(int exitCode, String out, String err) {}

  /// A line of zap's JSON format, with single quotes in `fields` for double ones.
  private static String zap(String message, String fields) {
    return "{'level':'warn','ts':'2030-01-01T12:00:00.1Z','caller':'etcdserver/raft.go:1','msg':'%s',%s}\n"
        .formatted(message, fields)
        .replace('\'', '"');
  }

  private static Result run(byte[] stdin, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    ByteStreams bytes =
        new ByteStreams(new ByteArrayInputStream(stdin), OutputStream.nullOutputStream(), false);
    Terminal terminal =
        new Terminal(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            null,
            new Style(false, true, 10_000),
            bytes);
    int exitCode =
        Coxswain.commandLine("coxswain", terminal, Map.of())
            .execute(
                Stream.concat(Stream.of("diagnose"), Stream.of(arguments)).toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }

  private static JsonNode report(byte[] stdin) throws IOException {
    Result result = run(stdin, "-o", "json", "--logs", "-");
    assertThat(result.err()).isEmpty();
    JsonNode report = new ObjectMapper().readTree(result.out());
    assertThat(result.exitCode()).isEqualTo(report.path("healthy").asBoolean() ? 0 : 2);
    return report;
  }

  private static String findings(String stdin) throws IOException {
    return findings(report(stdin.getBytes(UTF_8)));
  }

  private static String findings(JsonNode report) {
    List<String> found = new ArrayList<>();
    for (JsonNode one : report.path("problems")) {
      found.add(
          "%s(%s)%s"
              .formatted(
                  one.path("reason").asText(),
                  one.path("culprit").asText(),
                  one.path("harmful").asBoolean() ? "" : "?"));
    }
    return String.join(" ", found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '^',
      quoteCharacter = '`',
      textBlock =
          """
          SlowDisk(stdin)              ^ 1.2 s        ^ 2030-01-01 12:00:00.1 W | wal: sync duration of 1.2004s, expected less than 1s
          SlowDisk(stdin)              ^ 62.5 s       ^ 2030-01-01T12:00:00.1Z\twarn\twal/wal.go:885\tslow fdatasync\t{"took": "1m2.5s"}
          SlowDisk(etcd-0)             ^ 12:00:00     ^ [pod/etcd-0/etcd] 2030-01-01T12:00:00.5Z {"msg":"slow fdatasync","took":"2s"}
          SlowDisk(node1)              ^ Jan 01       ^ Jan 01 12:00:00 node1 etcd[7]: sync duration of 2s, expected less than 1s
          SlowDisk(etcd-1)             ^ 2 s          ^ etcd-1  | {"msg":"slow fdatasync","took":"2s"}
          SlowDisk(stdin)              ^ 2 s          ^ {"log":"{\\"msg\\":\\"slow fdatasync\\",\\"took\\":\\"2s\\"}\\n"}
          SlowDisk(stdin)              ^ fsync. A     ^ wal.go:885","msg":"slow fdatasync","took":"1.2
          UnknownDelay(stdin)?         ^ cannot tell  ^ W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 6.1ms, to b2)
          UnknownDelay(stdin)          ^ more likely  ^ "msg":"leader failed to send out heartbeat on time; took too long","heartbeat-interval":"100ms","exceeded-duration":"3s"}
          UnknownDelay(stdin)?         ^ 798 ms       ^ W | etcdserver: request "key:slow fdatasync" with result "size:4" took too long (798.1ms) to execute
          Overloaded(stdin)?           ^ 1,000 keys   ^ {"msg":"apply request took too long","took":"1s","response":"range_response_count:9000 size:70"}
          MemberUnreachable(b2)        ^ look alike   ^ W | rafthttp: health check for peer b2 could not connect: dial tcp: i/o timeout
          BrokenLink(b2 to stdin)?     ^ lost 1 time  ^ {"msg":"peer became inactive (message send to peer failed)","peer-id":"b2"}
          ClockDifference(stdin to b2)? ^ 4.5 s       ^ W | rafthttp: the clock difference against peer b2 is too high [4.5s > 1s]
          ClockDifference(stdin to b2)? ^ 4.5 s       ^ {"msg":"prober found high clock drift","remote-peer-id":"b2","clock-drift":"900µs","rtt":"4.5s"}
          SpaceExceeded()              ^ NOSPACE      ^ W | etcdserver: alarm NOSPACE raised by peer b2
          CorruptAlarm()               ^ CORRUPT      ^ {"msg":"alarm raised","alarm":"CORRUPT","from":"b2"}
          """)
  void readsEachWarningAsPeoplePasteIt(String expected, String evidence, String line)
      throws IOException {
    JsonNode report = report(line.getBytes(UTF_8));

    assertThat(findings(report)).isEqualTo(expected);
    assertThat(report.at("/problems/0/evidence").asText()).contains(evidence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '^',
      textBlock =
          """
          {"msg":"peer became active","local-member-id":"a1a1a1","remote-peer-id":"b2b2b2"}
          {"msg":"prober detected unhealthy status","remote-peer-id":"b2b2b2"}
          {"msg":"failed to send out heartbeat","heartbeat-interval":"100ms","exceeded-duration":"6.1ms"}
          W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 6.1ms, to b2)
          W | rafthttp: health check for peer b2b2b2 could not connect
          I | raft: raft.node: a1a1a1 elected leader b2b2b2 at term 2
          """)
  void aCutLineInventsNoMemberAndNoDelay(String line) throws IOException {
    String whole = start("a1a1a1", "a") + peer("peer became active", "b2b2b2") + line + "\n";
    StringBuilder cut = new StringBuilder();
    for (int end = 1; end < line.length(); end++) {
      // A pager marks the cut.
      cut.append(line, 0, end).append('\n').append(line, 0, end).append(">\n");
    }

    JsonNode report = report((whole + cut + peer("peer became active", "b2b2b2")).getBytes(UTF_8));

    assertThat(report.path("members")).hasSize(1);
    assertThat(report.path("healthy").asBoolean()).as(findings(report)).isTrue();
    assertThat(report.path("notes").toString()).contains("these members: b2b2b2.");
  }

  @Test
  void readsEveryEncoding() throws IOException {
    String text = SLOW_FSYNC.repeat(2).replace("\n", "\r\n");
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(text.getBytes(UTF_8));
    }

    for (byte[] bytes :
        List.of(
            ("\uFEFF" + text).getBytes(UTF_8),
            ("\uFEFF" + text).getBytes(UTF_16LE),
            text.getBytes(UTF_16),
            text.getBytes(UTF_16LE),
            ("x".repeat(5_000_000) + "\n" + text).getBytes(UTF_8),
            compressed.toByteArray())) {
      assertThat(report(bytes).at("/problems/0/evidence").asText()).contains("2 slow WAL fsyncs");
    }
  }

  private static String start(String id, String name) {
    return zap(
            "starting an etcd server",
            "'etcd-version':'3.6.8','heartbeat-interval':'500ms','election-timeout':'2.5s'")
        + zap(
            "published local member",
            "'local-member-id':'%s','local-member-attributes':'{Name:%s ClientURLs:[]}'"
                .formatted(id, name));
  }

  private static String peer(String message, String id) {
    return zap(message, "'remote-peer-id':'%s'".formatted(id));
  }

  @Test
  void concatenatedLogsShowWhichLinkIsBroken() throws IOException {
    UnaryOperator<String> cut =
        id -> peer("peer became inactive", id) + peer("prober detected unhealthy status", id);

    JsonNode report =
        report(
            (start("a1", "a")
                    + peer("peer became active", "c3")
                    + cut.apply("b2")
                    + start("b2", "b")
                    + peer("peer became active", "c3")
                    + cut.apply("a1")
                    + start("c3", "c"))
                .getBytes(UTF_8));

    assertThat(findings(report)).isEqualTo("BrokenLink(a to b)");
    assertThat(report.at("/advice/flags").asText())
        .isEqualTo("--heartbeat-interval=500 --election-timeout=2500");
  }

  @Test
  void aLogThatEndsEarlyIsAMemberThatIsDown() throws IOException {
    String lost =
        peer("peer became inactive", "c3") + peer("prober detected unhealthy status", "c3");

    assertThat(
            findings(
                start("a1", "a")
                    + lost
                    + start("b2", "b")
                    + lost
                    + start("c3", "c")
                    + peer("peer became active", "a1")))
        .isEqualTo("MemberUnreachable(c)");
  }

  @Test
  void whatIsOverOrPlannedIsNoProblem() throws IOException {
    String unhealthy = peer("prober detected unhealthy status", "b2");
    String stop =
        zap("received signal; shutting down", "'signal':'terminated'")
            + peer("peer became inactive", "b2");

    assertThat(
            findings(start("a1", "a") + unhealthy + peer("peer became active", "b2") + unhealthy))
        .isEmpty();
    assertThat(findings((start("a1", "a") + stop).repeat(4))).isEmpty();
    assertThat(findings(start("a1", "a") + start("b2", "b") + peer("peer became inactive", "a1")))
        .isEmpty();
    assertThat(
            findings(
                start("a1", "a") + stop + start("b2", "b") + peer("peer became inactive", "a1")))
        .isEmpty();
    assertThat(
            findings(
                unhealthy
                    + zap("elected leader b2 at term 2", "'a':1").replace("T12:00", "T12:05")))
        .isEmpty();
    assertThat(findings(unhealthy + zap("removed remote peer", "'removed-remote-peer-id':'b2'")))
        .isEmpty();
    assertThat(
            findings(
                zap("alarm raised", "'alarm':'NOSPACE'")
                    + zap("alarm disarmed", "'alarm':'NOSPACE'")))
        .isEmpty();
    assertThat(findings(zap("request stats", "'request content':'key:slow fdatasync'"))).isEmpty();
    assertThat(findings(unhealthy + "I | rafthttp: removed peer b2")).isEmpty();
    assertThat(findings(start("a1", "a").repeat(3))).isEqualTo("FlappingMember(a)");
  }

  @ParameterizedTest
  @CsvSource({"2", "511", "3000000"})
  void skipsTheNulBytesOfATruncatedLog(int count) throws IOException {
    String hole = "\0".repeat(count);
    byte[] log = (hole + SLOW_FSYNC.repeat(5) + hole + SLOW_FSYNC).getBytes(UTF_8);

    assertThat(report(log).at("/problems/0/evidence").asText()).contains("6 slow WAL fsyncs");
    for (String binary : List.of(hole, hole + "\4\0\0\0\0\0\0\0" + SLOW_FSYNC)) {
      assertThat(run(binary.getBytes(UTF_8), "--logs", "-").err()).contains("is not text");
    }
  }

  @ParameterizedTest
  @CsvSource({"NOSPACE, CorruptAlarm()", "CORRUPT, SpaceExceeded()"})
  void disarmingOneAlarmLeavesTheOther(String disarmed, String left) throws IOException {
    String both =
        zap("alarm raised", "'alarm':'NOSPACE'") + zap("alarm raised", "'alarm':'CORRUPT'");

    assertThat(findings(both + zap("alarm disarmed", "'alarm':'%s'".formatted(disarmed))))
        .isEqualTo(left);
    assertThat(findings(both + "I | etcdserver: alarm disarmed memberID:1 alarm:" + disarmed))
        .isEqualTo(left);
  }

  @ParameterizedTest
  @CsvSource({
    "Jan 01 12:00:00 node1 smartd[9]:",
    "Jan  1 12:00:00 node1 kernel:",
    "2030-01-01T12:00:00+00:00 node1 k3s[9]:",
    "Tue 2030-01-01 12:00:00 UTC node1 etcd-backup[9]:"
  })
  void ignoresOtherProgramsInASyslog(String prefix) throws IOException {
    String etcd = "Jan 01 12:00:00 node1 etcd[7]: ";
    String log =
        prefix
            + " alarm raised\n"
            + prefix
            + " got signal, shutting down\n"
            + etcd
            + "health check for peer b2 could not connect\n";

    assertThat(findings(log)).isEqualTo("MemberUnreachable(b2)");
    assertThat(run((prefix + " alarm raised").getBytes(UTF_8), "--logs", "-").err())
        .contains("neither metrics nor log lines");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '^',
      textBlock =
          """
          etcd: sync duration of 2s, expected less than 1s
          k3s[7]: {"level":"warn","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2s"}
          rke2[7]: {"level":"warn","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2s"}
          docker[7]: 2030-01-01 12:00:00.1 W | wal: sync duration of 2s, expected less than 1s
          podman[7]: 2030-01-01T12:00:00.1Z#011warn#011wal/wal.go:885#011slow fdatasync#011{"took": "2s"}
          """)
  void readsTheLinesThatAnotherProgramRelays(String line) throws IOException {
    assertThat(findings("Jan 01 12:00:00 node1 " + line)).startsWith("SlowDisk(");
  }

  @ParameterizedTest
  @CsvSource({
    "2030-01-01T12:00:0%d+00:00",
    "2030-01-01T12:00:00.00000%d+00:00",
    "Jan 01 12:00:0%d"
  })
  void aReversedLogGivesTheSameReport(String time) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String message :
        List.of(
            "etcd Version: 3.4.30",
            "election = 2000ms",
            "starting member a1 in cluster c1",
            "alarm NOSPACE raised by peer a1",
            "received terminated signal, shutting down...",
            "etcd Version: 3.4.30",
            "election = 5000ms",
            "starting member a1 in cluster c1",
            "alarm disarmed alarm:NOSPACE")) {
      lines.add(time.replace("%d", "" + lines.size()) + " node1 etcd[7]: " + message);
    }

    Result reversed = run(String.join("\n", lines.reversed()).getBytes(UTF_8), "--logs", "-");

    assertThat(reversed.out()).contains("--election-timeout=5000");
    assertThat(reversed).isEqualTo(run(String.join("\n", lines).getBytes(UTF_8), "--logs", "-"));
  }

  /// A reading with this many fsyncs below 8 ms, and between 1 and 2 s.
  private static String metrics(String id, int cpuSeconds, long fast, long slow) {
    return """
    # TYPE etcd_disk_wal_fsync_duration_seconds histogram
    etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"} %d
    etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} %d
    etcd_disk_wal_fsync_duration_seconds_bucket{le="2.048"} %e
    etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %e
    etcd_server_has_leader 1
    etcd_server_id{server_id="%s"} 1
    process_cpu_seconds_total %d
    process_start_time_seconds 1.7e+09
    """
        .formatted(fast, fast, (double) fast + slow, (double) fast + slow, id, cpuSeconds);
  }

  private String save(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void oneReadingGivesTotalsAndTwoGiveTheirDifference() throws IOException {
    String before = metrics("a1", 10, 1_880_000, 117);
    String after = metrics("a1", 11, 1_880_500, 117);

    assertThat(report(before.getBytes(UTF_8)).at("/problems/0/evidence").asText())
        .contains("117 of 1880117 WAL fsyncs since its start");
    assertThat(findings(before + before)).isEqualTo("SlowDisk(stdin)");
    assertThat(findings(before + after)).isEmpty();
    assertThat(
            run(new byte[0], "--metrics", save("1.txt", after), save("2.txt", before)).exitCode())
        .isZero();
    assertThat(findings(before + metrics("a1", 11, 1_880_500, 120))).isEqualTo("SlowDisk(stdin)");
    assertThat(findings(after + metrics("a1", 1, 50, 0).replace("1.7e+09", "1.8e+09")))
        .isEqualTo("MemberRestarted(stdin)?");
  }

  @Test
  void filesWhosePathsEndAlikeAreDifferentMembers() throws IOException {
    String withoutId = "etcd_server_id.*\n";
    for (List<String> texts :
        List.of(
            List.of(zap("storing new hash", "'hash':1"), SLOW_FSYNC.repeat(3)),
            List.of(
                metrics("a1", 1, 100, 0).replaceAll(withoutId, ""),
                metrics("b2", 2, 100, 50).replaceAll(withoutId, "")))) {
      List<String> arguments = new ArrayList<>(List.of("--logs"));
      for (String pod : List.of("a", "b", "c")) {
        String path = "var/log/pods/kube-system_etcd-" + pod + "/etcd";
        Files.createDirectories(directory.resolve(path));
        arguments.add(save(path + "/0.log", texts.get(pod.equals("b") ? 1 : 0)));
      }

      assertThat(run(new byte[0], arguments.toArray(String[]::new)).out())
          .contains("SlowDisk (kube-system_etcd-b/etcd/0.log)", "Keep your flags");
    }
  }

  @ParameterizedTest
  @CsvSource({"0.log, 1.log", "1.log, 0.log"})
  void theLatestStartHasTheCurrentFlags(String first, String second) throws IOException {
    save("0.log", start("a1", "a"));
    save("1.log", start("a1", "a").replace("T12", "T13").replace("2.5s", "5s"));

    assertThat(run(new byte[0], "--logs", directory + "/" + first, directory + "/" + second).out())
        .contains("Keep your flags: --heartbeat-interval=500 --election-timeout=5000");
  }

  @Test
  void overlappingLogsCountEachLineOnce() throws IOException {
    String earlier =
        start("a1", "a")
            + SLOW_FSYNC.repeat(2)
            + zap("received signal; shutting down", "'signal':'terminated'").replace("T12", "T13")
            + start("a1", "a").replace("T12", "T14");
    String later = earlier + SLOW_FSYNC.replace("T12", "T15");

    assertThat(run(new byte[0], "--logs", save("1.log", earlier), save("2.log", later)).out())
        .contains("3 slow WAL fsyncs")
        .doesNotContain("FlappingMember");
  }

  @ParameterizedTest
  @CsvSource({"1699999999", "1700000001"})
  void aStartTimeThatMovesByASecondIsNoRestart(String start) throws IOException {
    String before = metrics("a1", 10, 1000, 117);
    String after = metrics("a1", 11, 1500, 117).replace("1.7e+09", start);

    assertThat(findings(before + after)).isEmpty();
    assertThat(findings(after + before)).isEmpty();
  }

  @Test
  void aLogWithoutAnIdIsNoFurtherVoter() throws IOException {
    String readings =
        metrics("a1", 1, 100, 0) + metrics("b2", 1, 100, 50) + metrics("c3", 1, 100, 0);
    String log = save("b.log", SLOW_FSYNC.repeat(3));

    assertThat(run(readings.getBytes(UTF_8), "--metrics", "-", "--logs", log).out())
        .contains("Keep your flags");
  }

  @Test
  void anAlarmOfSeveralMembersIsInOneReading() throws IOException {
    String alarm = "etcd_debugging_server_alarms{alarm_type=\"NOSPACE\",server_id=\"%s\"} %d\n";

    assertThat(
            findings(
                alarm.formatted("a1", 1) + alarm.formatted("b2", 0) + metrics("a1", 1, 100, 0)))
        .isEqualTo("SpaceExceeded()");
  }

  @Test
  void readingsAndLogsAreMatchedByMemberId() throws IOException {
    String readings =
        metrics("a1", 1, 100, 0) + metrics("b2", 1, 100, 50) + metrics("c3", 1, 100, 0);

    assertThat(findings(readings)).isEqualTo("SlowDisk(stdin/b2)");
    assertThat(
            run(
                    new byte[0],
                    "--metrics",
                    save("all.txt", readings),
                    "--logs",
                    save("b.log", start("b2", "b")))
                .out())
        .contains("SlowDisk (b)", "Keep your flags");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SlowDisk(a)     | slow fdatasync                              | 'took':'2s'
          SpaceExceeded() | alarm raised                                | 'alarm':'NOSPACE'
          UnknownDelay(a) | leader failed to send out heartbeat on time | 'exceeded-duration':'3s'
          UnknownDelay(a) | apply request took too long                 | 'took':'1s'
          Overloaded(a)   | apply request took too long                 | 'took':'1s','response':'range_response_count:9000 size:70'
          """)
  void noWarningInTheMetricsHidesAHarmfulFindingInTheLog(
      String harmful, String message, String fields) throws IOException {
    String log = save("a.log", start("a1", "a") + zap(message, fields).repeat(10));
    String healthy = metrics("a1", 1, 100, 0);

    for (String reading :
        List.of(
            healthy.replace("0.008\"} 100", "0.016\"} 0").replace("1.024", "0.032"),
            healthy + "etcd_server_quota_backend_bytes 100\netcd_mvcc_db_total_size_in_bytes 85\n",
            healthy + "etcd_server_heartbeat_send_failures_total 50\n",
            healthy + "etcd_server_slow_apply_total 50\n")) {
      Result both = run(reading.getBytes(UTF_8), "-o", "json", "--metrics", "-", "--logs", log);

      assertThat(findings(reading)).matches("\\w+\\(stdin\\)\\?");
      assertThat(findings(new ObjectMapper().readTree(both.out())).split(" ", -1))
          .as(reading)
          .contains(harmful);
    }
  }

  @ParameterizedTest
  @CsvSource({"NOSPACE", "CORRUPT"})
  void aLoggedAlarmBlocksTheImport(String alarm) {
    byte[] log = zap("alarm raised", "'alarm':'%s'".formatted(alarm)).getBytes(UTF_8);

    assertThat(run(log, "--logs", "-", "--store-cluster", "config").out())
        .contains("# BLOCKER: etcd's %s alarm".formatted(alarm));
  }

  @ParameterizedTest
  @CsvSource({
    "--election-timeout=5000, --heartbeat-interval=500 --election-timeout=5000",
    "--heartbeat-interval=200, --heartbeat-interval=200 --election-timeout=2500",
    "--election-timeout=1500, --heartbeat-interval=100 --election-timeout=1500"
  })
  void oneTimeoutFlagKeepsTheOtherFromTheInputIfEtcdAcceptsBoth(String flag, String current) {
    assertThat(run(start("a1", "a").getBytes(UTF_8), flag, "--logs", "-").out())
        .contains("Keep your flags: " + current);
  }

  @ParameterizedTest
  @CsvSource({"NaN", "+Inf", "-Inf", "-5", "1e999", "0x", "''"})
  void skipsValuesThatAreNoCount(String value) throws IOException {
    String broken =
        Stream.of(
                "etcd_mvcc_db_total_size_in_bytes",
                "etcd_disk_wal_fsync_duration_seconds_sum",
                "etcd_server_leader_changes_seen_total",
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"4.096\"}")
            .map(name -> name + " " + value + "\n")
            .collect(Collectors.joining());

    assertThat(
            findings(metrics("a1", 1, 100, 0) + "etcd_server_quota_backend_bytes 100\n" + broken))
        .isEmpty();
  }

  @Test
  void textFromTheInputStaysText() throws IOException {
    String escape = "\033]0;x\007\u202e\u0085%s";
    byte[] input =
        (start("a1", escape)
                + SLOW_FSYNC
                + metrics("a1", 1, 100, 0)
                + "etcd_server_version{server_version=\"3"
                + escape
                + "kind: Pod\"} 1\n")
            .getBytes(UTF_8);

    for (String format : List.of("text", "json", "yaml")) {
      Result result = run(input, "--logs", "-", "--store-cluster", "config", "-o", format);
      assertThat(result.out() + result.err())
          .contains("SlowDisk")
          .doesNotContain("\033", "\007", "\u202e", "\u0085");
    }
    String manifest = run(input, "--logs", "-", "--store-cluster", "config").out();
    assertThat(manifest).contains("# BLOCKER: The import needs etcd 3.5");
    assertThat(new YAMLMapper().readTree(manifest).path("kind").asText()).isEqualTo("StoreCluster");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --logs $/missing                       | file not found
          --logs $                               | is a directory
          --logs $/empty                         | is empty
          --logs $/binary                        | is not text
          --logs $/huge                          | more than 128 MiB
          --logs $/other.log                     | neither metrics nor log lines
          --logs $/damaged.gz                    | cannot read
          --metrics $/ours                       | Coxswain member
          --metrics $/many                       | more than 500 readings
          --metrics ftp://host                   | not a valid metrics URL
          --logs http://host                     | takes files
          $/other.log                            | --logs FILE
          config --logs $/empty                  | name of a StoreCluster
          --seconds 5                            | these flags are for etcd
          --logs - --seconds 0                   | from 1 to 900
          --logs - --election-timeout 5          | milliseconds
          --logs - --store-cluster A:b           | lower-case
          --logs - --bundle                      | only for Coxswain
          """)
  void aMistakeHasItsAnswerInTheMessage(String line, String answer) throws IOException {
    byte[] binary = new byte[4096];
    new Random(1).nextBytes(binary);
    Files.write(directory.resolve("binary"), binary);
    Files.write(directory.resolve("damaged.gz"), new byte[] {0x1f, (byte) 0x8b, 1, 2, 3});
    save("empty", "");
    save("other.log", "GET / 200\nprocess_start_time_seconds 5\n");
    save("ours", "etcd_server_has_leader 1\ncoxswain_unfit 0\n");
    save("many", "etcd_server_has_leader 1\n".repeat(1000));
    try (RandomAccessFile huge = new RandomAccessFile(directory.resolve("huge").toFile(), "rw")) {
      huge.setLength(1L << 30);
    }

    Result result = run(new byte[0], line.replace("$", directory.toString()).split(" ", -1));

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.err()).startsWith("error: ").contains(answer).doesNotContain("Exception");
  }
}
