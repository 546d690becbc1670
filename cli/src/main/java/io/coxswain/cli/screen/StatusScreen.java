package io.coxswain.cli.screen;

import io.coxswain.cli.report.ClusterReport;
import io.coxswain.cli.report.ClusterReport.Backup;
import io.coxswain.cli.report.ClusterReport.Certificate;
import io.coxswain.cli.report.ClusterReport.Operator;
import io.coxswain.cli.report.ClusterReport.Problem;
import io.coxswain.cli.report.ClusterReport.Space;
import io.coxswain.cli.report.ClusterReport.Timing;
import io.coxswain.cli.report.SitesReport;
import io.coxswain.cli.screen.Style.Tone;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The screens of `status` and `diagnose`. The first line summarizes the cluster's health.
public final class StatusScreen {
  private static final int BAR = 10;
  private static final int FULL_PERCENT = 80;
  private static final Duration ENDS_SOON = Duration.ofDays(7);

  private final ClusterReport report;
  private final Style style;
  private final StringBuilder text = new StringBuilder();

  private StatusScreen(ClusterReport report, Style style) {
    this.report = report;
    this.style = style;
    verdict();
  }

  public static String status(ClusterReport report, Style style) {
    StatusScreen screen = new StatusScreen(report, style);
    if (!report.members().isEmpty()) {
      screen.text.append('\n').append(MemberPicture.members(report, style));
    }
    screen.text.append(MemberPicture.roundTrips(report, style));
    Optional<SitesReport> sites = Optional.ofNullable(report.sites());
    screen.text.append(sites.map(all -> SiteTable.of(all, style)).orElse("")).append('\n');
    screen.identity();
    sites.ifPresent(screen::sites);
    Optional.ofNullable(report.featureLevel()).ifPresent(screen::featureLevel);
    Optional.ofNullable(report.timing()).ifPresent(screen::timing);
    Optional.ofNullable(report.space()).ifPresent(screen::space);
    Optional.ofNullable(report.backup()).ifPresent(screen::backup);
    Optional.ofNullable(report.standby()).ifPresent(screen::role);
    report.certificates().stream().findFirst().ifPresent(screen::certificate);
    Optional.ofNullable(report.operator()).ifPresent(screen::operator);
    report.problems().forEach(problem -> screen.problem(problem, false));
    return screen.text.toString();
  }

  public static String diagnosis(ClusterReport report, Style style) {
    StatusScreen screen = new StatusScreen(report, style);
    Timing timing = report.timing();
    if (timing != null) {
      screen.text.append('\n');
      screen.timing(timing);
      if (timing.reason() != null) {
        screen.line("Tuning basis", Tone.PLAIN, timing.reason());
      }
    }
    report.problems().forEach(problem -> screen.problem(problem, true));
    if (report.problems().isEmpty()) {
      screen.text.append("\nNo problems found.\n");
    }
    return screen.text.toString();
  }

  private void verdict() {
    String causes =
        report.problems().stream()
            .filter(Problem::harmful)
            .map(StatusScreen::name)
            .collect(Collectors.joining(", "));
    if (causes.isEmpty() && Boolean.FALSE.equals(report.available())) {
      causes = report.problems().stream().findFirst().map(StatusScreen::name).orElse("");
    }
    String state =
        report.available() == null
            ? "is in an unknown state"
            : report.available() ? "is available but has problems" : "IS UNAVAILABLE";
    Tone tone = Boolean.TRUE.equals(report.available()) ? Tone.WARNING : Tone.BAD;
    text.append(
        report.healthy()
            ? style.wrapped("", Tone.GOOD, report.cluster() + " is healthy" + work())
            : style.wrapped(
                "",
                tone,
                report.cluster() + " " + state + (causes.isEmpty() ? "" : ": " + causes)));
  }

  /// The operator's current activity, which the summary includes because it can explain a missing
  /// member.
  private String work() {
    return Optional.ofNullable(report.operator())
        .map(Operator::reason)
        .filter(reason -> !reason.equals("Reconciled"))
        .map(" (%s)"::formatted)
        .orElse("");
  }

  private static String name(Problem problem) {
    return problem.culprit().isEmpty()
        ? problem.reason()
        : "%s (%s)".formatted(problem.reason(), problem.culprit());
  }

  private void line(String label, Tone tone, String content) {
    text.append(style.wrapped("%-14s".formatted(label), tone, content));
  }

  private void identity() {
    List<String> versions =
        report.members().stream()
            .flatMap(member -> Stream.ofNullable(member.figures()))
            .map(ClusterReport.Figures::version)
            .distinct()
            .toList();
    if (!versions.isEmpty()) {
      line(
          "Cluster",
          Tone.PLAIN,
          "id %s, term %d, version %s"
              .formatted(report.clusterId(), report.term(), String.join(" and ", versions)));
    }
  }

  private void sites(SitesReport sites) {
    if (sites.tolerance() != null) {
      line("Sites", Tone.PLAIN, sites.tolerance());
    }
    if (sites.leaderTarget() != null) {
      line(
          "",
          Tone.PLAIN,
          "the leader will move to %s if it stays the better site".formatted(sites.leaderTarget()));
    }
    // The owner site and the turn exist only in clusters that operators manage.
    if (report.operator() != null || sites.owner() != null) {
      line("Owner", Tone.PLAIN, Objects.requireNonNullElse(sites.owner(), "none"));
      line(
          "Turn",
          Tone.PLAIN,
          Objects.requireNonNullElse(sites.turn(), "none")
              + (sites.turnPurpose() == null ? "" : ": " + sites.turnPurpose()));
    }
  }

  private void featureLevel(ClusterReport.FeatureLevel level) {
    String text = String.valueOf(level.current());
    if (level.supported() > level.current()) {
      text += ", members support " + level.supported();
    }
    line(
        "Feature level",
        Tone.PLAIN,
        level.message() == null ? text : text + ": " + level.message());
  }

  private void timing(Timing timing) {
    line(
        "Timing",
        Tone.PLAIN,
        "heartbeat %d ms, election %d ms, %s"
            .formatted(
                timing.heartbeatMillis(),
                timing.electionMillis(),
                timing.tuned() ? "tuned by the leader" : "not tuned"));
  }

  private void space(Space space) {
    String used = Units.bytes((double) space.usedBytes());
    long percent = space.quotaBytes() == 0 ? 0 : 100 * space.usedBytes() / space.quotaBytes();
    int filled = Math.clamp(percent * BAR / 100, 0, BAR);
    String share =
        space.quotaBytes() == 0
            ? used + ", no quota"
            : "%s%s %d %%, %s of %s"
                .formatted(
                    "█".repeat(filled),
                    "░".repeat(BAR - filled),
                    percent,
                    used,
                    Units.bytes((double) space.quotaBytes()));
    line(
        "Space",
        space.alarms().isEmpty() && percent < FULL_PERCENT ? Tone.PLAIN : Tone.BAD,
        "%s; %s free on the fullest disk%s"
            .formatted(
                share,
                Units.bytes((double) space.diskFreeBytes()),
                space.alarms().stream()
                    .map("; alarm %s"::formatted)
                    .collect(Collectors.joining())));
  }

  private void backup(Backup backup) {
    if (backup.state().equals("NoBackup")) {
      line("Backup", Tone.WARNING, "none: set spec.backup (docs/backup.md)");
      return;
    }
    String newest =
        backup.newestAt() == null
            ? "no snapshot yet"
            : "%s is %s old, in %s"
                .formatted(
                    backup.snapshots() == 1
                        ? "the only snapshot"
                        : "the newest of %d snapshots".formatted(backup.snapshots()),
                    Units.span(backup.newestAt(), report.at()),
                    backup.location());
    Tone tone = backup.state().equals("BackupCurrent") ? Tone.PLAIN : Tone.WARNING;
    line("Backup", tone, backup.state() + ": " + newest);
  }

  private void role(StandbyStatus status) {
    String lag =
        status.lagSeconds() == null
            ? "with an unknown lag"
            : "at most %d s behind its primary".formatted(status.lagSeconds());
    line(
        "Role",
        Tone.PLAIN,
        switch (status.role()) {
          case PRIMARY -> "primary";
          case STANDBY -> "standby, " + lag;
          case FENCED -> "fenced";
          case null -> "unknown";
        });
  }

  private void certificate(Certificate first) {
    Duration left = Duration.between(Instant.parse(report.at()), Instant.parse(first.endsAt()));
    line(
        "Certificates",
        left.compareTo(ENDS_SOON) < 0 ? Tone.BAD : Tone.PLAIN,
        "earliest expiry %s (%s)"
            .formatted(
                left.isNegative()
                    ? "was " + Units.span(left.negated()) + " ago"
                    : "in " + Units.span(left),
                first.where()));
  }

  private void operator(Operator operator) {
    Tone tone = operator.reason().equals("Reconciled") ? Tone.PLAIN : Tone.WARNING;
    line("Operator", tone, operator.reason() + ": " + operator.message());
    Stream.concat(Stream.ofNullable(operator.operation()), operator.tasks().stream())
        .forEach(more -> line("", Tone.PLAIN, more));
  }

  /// @param inFull if false, the action is omitted and a warning is shortened to one line
  private void problem(Problem problem, boolean inFull) {
    text.append('\n');
    if (!inFull && !problem.harmful()) {
      line("Warning", Tone.WARNING, name(problem) + ": " + problem.evidence());
      return;
    }
    String heading =
        name(problem)
            + (problem.harmful() ? "" : ", warning")
            + (problem.since() == null ? "" : ", for " + Units.span(problem.since(), report.at()));
    text.append(style.wrapped("", problem.harmful() ? Tone.BAD : Tone.WARNING, heading));
    text.append(style.wrapped("  evidence: ", problem.evidence()));
    if (inFull && !problem.done().isEmpty()) {
      text.append(style.wrapped("  action:   ", problem.done()));
    }
    text.append(style.wrapped("  remedy:   ", problem.remedy()));
  }
}
