package io.coxswain.cli.etcd.input;

import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One line of etcd's log: zap's JSON or console format, or capnslog's text of etcd 3.4. It searches
/// the line instead of parsing it, so that prefixes and cuts do no harm.
final class LogLine {
  /// The message starts within this many characters, also after the prefixes of other tools.
  private static final int HEAD_CHARS = 400;

  private static final int EXPENSIVE_KEYS = 1000;
  private static final int EXPENSIVE_BYTES = 1_000_000;

  private static final String REQUEST = "request \"";

  /// An ID and a duration need their ends: a cut ID is another ID, and a cut `5ms` is `5m`.
  private static final String ID = "([0-9a-f]{1,16})[\" ]";

  private static final String DURATION = "((?:\\d[\\d.]{0,20}+(?:h|ms|m|s|[µμu]s|ns)){1,3}+)(?<=s)";
  private static final Pattern TIME =
      Pattern.compile("(\\d{4})[-/](\\d\\d)[-/](\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)(\\.\\d+)?");
  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
  private static final Pattern SYSLOG_TIME =
      Pattern.compile("^([A-Z][a-z]{2} +\\d+ \\d\\d:\\d\\d:\\d\\d)");
  private static final Pattern PEER =
      Pattern.compile("(?:(?:\"remote-peer-id|\"peer-id)\": ?\"|peer )" + ID);
  private static final Pattern REMOVED_PEER =
      Pattern.compile("(?:remote-peer-id\": ?\"|removed peer )([0-9a-f]{1,16})\\b");
  private static final Pattern OWN_ID =
      Pattern.compile("(?:\"local-member-id\": ?\"|raft\\.node: |starting member )" + ID);
  private static final Pattern OWN_NAME =
      Pattern.compile("(?:\\{Name:|embed: name = |]: name = )(\\S{1,100})");
  private static final Pattern TERM = Pattern.compile("at term (\\d{1,19})");
  private static final Pattern TOOK =
      Pattern.compile("(?:\"took\": ?\"|sync duration of |took too long \\()" + DURATION);
  private static final Pattern EXCEEDED =
      Pattern.compile("(?:\"exceeded-duration\": ?\"|timeout for )" + DURATION);
  private static final Pattern HEARTBEAT =
      Pattern.compile("(?:\"heartbeat-interval\": ?\"|exceeded the |: heartbeat = )" + DURATION);
  private static final Pattern ELECTION =
      Pattern.compile("(?:\"election-timeout\": ?\"|: election = )" + DURATION);
  private static final Pattern DRIFT =
      Pattern.compile("(?:\"clock-drift\": ?\"|too high \\[)" + DURATION);
  private static final Pattern ROUND_TRIP = Pattern.compile("\"rtt\": ?\"" + DURATION);
  private static final Pattern VERSION =
      Pattern.compile("(?:\"etcd-version\": ?\"|etcd Version: )(\\d[-\\w.]{1,30})");
  private static final Pattern RESPONSE =
      Pattern.compile("range_response_count:(\\d{1,15}) size:(\\d{1,15})");
  private static final Pattern OF_ETCD =
      Pattern.compile(
          "(?:[\"\\s]|#011)(?:etcdserver|etcdmain|etcdhttp|embed|raft|rafthttp|membership|mvcc|wal|v3rpc|txn|backend|osutil|traceutil)/\\w+\\.go:|"
              + " [IWENC] \\| (?:etcd|embed|raft|mvcc|wal|pkg/osutil)|raft\\.node: |["
              + " /]etcd(?:\\[\\d+])?: ");

  /// The prefix of syslog or journald, which ends with a program's name and usually its process ID.
  private static final Pattern SYSLOG_PREFIX =
      Pattern.compile(
          "[^{|]*\\[\\d+]: |(?:[A-Z][a-z]{2} +\\d+ [\\d:.]+|\\d{4}-[-\\dT:.,+Z]+) [-\\w.]+"
              + " [^\\s:]+: ");

  /// A phrase of a message. A line that has none of a kind may still describe the member.
  private record Phrase(String text, Optional<Kind> kind) {}

  private static final List<Phrase> PHRASES =
      List.of(
          phrase("slow fdatasync", Kind.SLOW_FSYNC),
          phrase("sync duration of", Kind.SLOW_FSYNC),
          phrase("failed to send out heartbeat", Kind.LATE_HEARTBEAT),
          phrase("apply request took too long", Kind.SLOW_REQUEST),
          phrase(REQUEST, Kind.SLOW_REQUEST),
          phrase("waiting for ReadIndex response", Kind.SLOW_QUORUM),
          phrase("timed out waiting for read index", Kind.SLOW_QUORUM),
          phrase("dropped internal ", Kind.SLOW_QUORUM),
          phrase("elected leader", Kind.ELECTED),
          phrase("changed leader from", Kind.ELECTED),
          phrase("became active", Kind.PEER_ACTIVE),
          phrase("became inactive", Kind.PEER_INACTIVE),
          phrase("prober detected unhealthy", Kind.PROBE_FAILED),
          phrase("health check for peer", Kind.PROBE_FAILED),
          phrase("prober found high clock drift", Kind.CLOCK_DRIFT),
          phrase("clock difference against", Kind.CLOCK_DRIFT),
          phrase("removed remote peer", Kind.PEER_REMOVED),
          phrase("removed peer", Kind.PEER_REMOVED),
          phrase("finished defragmenting directory", Kind.DEFRAGMENTED),
          phrase("exceeded backend quota", Kind.NO_SPACE),
          phrase("/health false due to an alarm", Kind.NO_SPACE),
          phrase("database space exceeded", Kind.NO_SPACE),
          phrase("alarm NOSPACE raised", Kind.NO_SPACE),
          phrase("alarm CORRUPT raised", Kind.CORRUPT),
          phrase("alarm raised", Kind.NO_SPACE),
          phrase("alarm disarmed", Kind.NO_SPACE_DISARMED),
          phrase("starting an etcd server", Kind.STARTED),
          phrase("etcd Version: ", Kind.STARTED),
          phrase("received signal; shutting down", Kind.STOPPING),
          phrase(" signal, shutting down", Kind.STOPPING),
          phrase("starting local member"),
          phrase("starting member "),
          phrase("published "),
          phrase(": name = "),
          phrase(": heartbeat = "),
          phrase(": election = "),
          phrase("lost TCP streaming connection", Kind.STREAM_LOST),
          phrase("lost the TCP streaming connection", Kind.STREAM_LOST),
          phrase("established TCP streaming connection"));

  private final String text;
  private final Optional<Phrase> phrase;

  LogLine(String line) {
    // Docker's log files and journalctl's JSON output quote the line once more.
    text = line.contains("\\\"msg\\\":") ? line.replace("\\\"", "\"") : line;
    phrase = firstPhrase(text).filter(_ -> !isOfAnotherProgram(head(text)));
  }

  /// k3s, rke2, Docker and Podman relay etcd's lines under their own names, so the format counts too.
  private static boolean isOfAnotherProgram(String head) {
    return SYSLOG_PREFIX.matcher(head).lookingAt() && !OF_ETCD.matcher(head).find();
  }

  private static Phrase phrase(String text, Kind kind) {
    return new Phrase(text, Optional.of(kind));
  }

  private static Phrase phrase(String text) {
    return new Phrase(text, Optional.empty());
  }

  private static String head(String text) {
    return text.substring(0, Math.min(text.length(), HEAD_CHARS));
  }

  /// The part before zap's fields, which can quote keys and other text of clients.
  private static String message(String text) {
    int start = text.indexOf("\"msg\":");
    int end = start < 0 ? text.indexOf("\t{") : text.indexOf("\",", start);
    return head(text.substring(Math.max(0, start), end < 0 ? text.length() : end));
  }

  /// The earliest phrase counts, because a later one may be in a quoted key.
  private static Optional<Phrase> firstPhrase(String text) {
    String message = message(text);
    Phrase first = null;
    int earliest = Integer.MAX_VALUE;
    for (Phrase one : PHRASES) {
      int at = message.indexOf(one.text());
      if (at >= 0 && at < earliest) {
        first = one;
        earliest = at;
      }
    }
    // Other messages quote a request too.
    return Optional.ofNullable(first)
        .filter(one -> !one.text().equals(REQUEST) || text.contains("took too long"));
  }

  boolean isKnown() {
    return phrase.isPresent();
  }

  boolean looksLikeEtcd() {
    return OF_ETCD.matcher(head(text)).find()
        || phrase.flatMap(Phrase::kind).filter(kind -> kind != Kind.STOPPING).isPresent();
  }

  Optional<LogEvent> event() {
    return phrase.flatMap(Phrase::kind).map(this::event);
  }

  private LogEvent event(Kind kind) {
    return switch (kind) {
      case ELECTED -> event(kind, find(TERM).orElse(""), 0);
      case SLOW_FSYNC, DEFRAGMENTED -> event(kind, "", seconds(TOOK));
      case SLOW_REQUEST -> event(isExpensive() ? Kind.EXPENSIVE_REQUEST : kind, "", seconds(TOOK));
      case LATE_HEARTBEAT ->
          event(kind, "", seconds(EXCEEDED) > 0 ? seconds(EXCEEDED) + 2 * seconds(HEARTBEAT) : 0);
      // With zap, etcd 3.4 swaps the two fields. The difference is always above a second.
      case CLOCK_DRIFT ->
          event(kind, peer(), seconds(DRIFT) > 1 ? seconds(DRIFT) : seconds(ROUND_TRIP));
      case PEER_ACTIVE, PEER_INACTIVE, STREAM_LOST, PROBE_FAILED -> event(kind, peer(), 0);
      case PEER_REMOVED -> event(kind, find(REMOVED_PEER).orElse(""), 0);
      case NO_SPACE -> event(text.contains("CORRUPT") ? Kind.CORRUPT : kind, "", 0);
      case NO_SPACE_DISARMED ->
          event(text.contains("CORRUPT") ? Kind.CORRUPT_DISARMED : kind, "", 0);
      default -> event(kind, "", 0);
    };
  }

  private LogEvent event(Kind kind, String subject, double seconds) {
    Matcher time = TIME.matcher(head(text));
    return new LogEvent(
        kind,
        time.find()
            ? time.group(1) + "-" + time.group(2) + "-" + time.group(3) + " " + time.group(4)
            : find(SYSLOG_TIME).orElse(""),
        subject,
        seconds);
  }

  /// The line's time as a text that sorts by time among lines of one format, or empty.
  String sortableTime() {
    Matcher time = TIME.matcher(head(text));
    return time.find()
        ? time.group().replaceAll("\\D", "")
        : find(SYSLOG_TIME)
            .map(date -> (char) ('A' + MONTHS.indexOf(date.substring(0, 3))) + date)
            .orElse("");
  }

  private String peer() {
    return find(PEER).orElse("");
  }

  private boolean isExpensive() {
    Matcher response = RESPONSE.matcher(text);
    return response.find()
        && (Long.parseLong(response.group(1)) >= EXPENSIVE_KEYS
            || Long.parseLong(response.group(2)) >= EXPENSIVE_BYTES);
  }

  private boolean is(Kind kind) {
    return phrase.flatMap(Phrase::kind).equals(Optional.of(kind));
  }

  /// The ID of the member that wrote the line.
  Optional<String> memberId() {
    return is(Kind.SLOW_REQUEST) ? Optional.empty() : find(OWN_ID);
  }

  Optional<String> memberName() {
    return phrase.flatMap(Phrase::kind).isPresent() ? Optional.empty() : find(OWN_NAME);
  }

  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    if (is(Kind.STARTED) || is(Kind.LATE_HEARTBEAT) || phrase.flatMap(Phrase::kind).isEmpty()) {
      find(VERSION).ifPresent(version -> settings.put(Member.VERSION, version));
      Map.of(Member.HEARTBEAT, seconds(HEARTBEAT), Member.ELECTION, seconds(ELECTION))
          .forEach((flag, seconds) -> {
            if (seconds > 0) {
              settings.put(flag, Long.toString(Math.round(seconds * 1000)));
            }
          });
    }
    return settings;
  }

  private Optional<String> find(Pattern pattern) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  private double seconds(Pattern field) {
    return find(field).map(GoDuration::seconds).orElse(0.0);
  }
}
