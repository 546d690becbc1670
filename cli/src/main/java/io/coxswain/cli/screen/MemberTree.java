package io.coxswain.cli.screen;

import io.coxswain.cli.report.ClusterReport;
import io.coxswain.cli.report.ClusterReport.Figures;
import io.coxswain.cli.report.ClusterReport.Link;
import io.coxswain.cli.report.ClusterReport.Member;
import io.coxswain.cli.screen.Style.Tone;
import io.coxswain.client.report.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The members as a tree below their leader, with the round trips between them.
final class MemberTree {
  private static final double LOSS_SHOWN_FROM = 0.005;

  private MemberTree() {}

  static String renderMembers(ClusterReport report, Style style) {
    Table table =
        new Table(
            List.of(
                "MEMBER", "ROLE", "SITE", "ZONE", "NODE", "LAG", "SYNC", "PAUSE", "DATA", "UP",
                ""));
    for (Member member : report.members()) {
      Optional<Figures> figures = Optional.ofNullable(member.figures());
      String unknown = member.silence() == null ? "-" : "?";
      List<Problem> memberProblems =
          report.problems().stream()
              .filter(problem -> List.of(problem.culprit().split(" ", -1)).contains(member.name()))
              .toList();
      table.add(
          severityTone(memberProblems),
          List.of(
              treePrefix(report.members(), member) + member.name(),
              member.role(),
              Objects.requireNonNullElse(member.site(), ""),
              Objects.requireNonNullElse(member.zone(), ""),
              Objects.requireNonNullElse(member.node(), ""),
              Objects.toString(member.lagEntries(), "-"),
              figures.map(one -> millisOrDash(one.diskSyncMillis())).orElse(unknown),
              figures.map(one -> millisOrDash(one.pauseMillis())).orElse(unknown),
              figures.map(one -> Units.formatBytes((double) one.usedBytes())).orElse(unknown),
              figures
                  .map(one -> Units.formatDuration(Duration.ofSeconds(one.uptimeSeconds())))
                  .orElse(unknown),
              memberProblems.isEmpty()
                  ? ""
                  : memberProblems.stream()
                      .map(one -> one.harmful() ? one.reason() : "(%s)".formatted(one.reason()))
                      .collect(Collectors.joining(", ", "◀ ", ""))));
    }
    return table.renderToFit(style, List.of("ZONE", "NODE", "DATA", "PAUSE", "SYNC"));
  }

  private static Tone severityTone(List<Problem> problems) {
    if (problems.isEmpty()) {
      return Tone.PLAIN;
    }
    return problems.getFirst().harmful() ? Tone.BAD : Tone.WARNING;
  }

  private static String millisOrDash(double millis) {
    return millis == 0 ? "-" : Units.formatMillis(millis);
  }

  private static String treePrefix(List<Member> all, Member member) {
    if (member.role().equals("leader")) {
      return "★ ";
    }
    if (!all.getFirst().role().equals("leader")) {
      return "○ ";
    }
    return (member.equals(all.getLast()) ? "└" : "├")
        + (member.role().equals("voter") ? "── " : "┄┄ ");
  }

  /// Renders the round-trip matrix, or an empty string if no member reports a link.
  static String renderRoundTrips(ClusterReport report, Style style) {
    List<Member> members = report.members();
    if (members.stream().flatMap(MemberTree::links).findAny().isEmpty()) {
      return "";
    }
    Table table =
        new Table(
            Stream.concat(Stream.of("ROUND TRIP"), members.stream().map(one -> "to " + one.name()))
                .toList());
    for (Member from : members) {
      if (from.figures() == null && from.silence() == null) {
        continue; // The member is in another site and reported no measurements.
      }
      table.add(
          links(from).allMatch(Link::connected) ? Tone.PLAIN : Tone.WARNING,
          Stream.concat(
                  Stream.of(from.name()), members.stream().map(to -> formatRoundTrip(from, to)))
              .toList());
    }
    return "\n" + table.render(style);
  }

  private static Stream<Link> links(Member member) {
    return Optional.ofNullable(member.figures()).stream()
        .flatMap(figures -> figures.links().stream());
  }

  private static String formatRoundTrip(Member from, Member to) {
    return links(from)
        .filter(link -> link.to().equals(to.name()))
        .findFirst()
        .map(MemberTree::formatRoundTrip)
        .orElse(from.equals(to) ? "·" : "?");
  }

  private static String formatRoundTrip(Link link) {
    if (!link.connected()) {
      return "down";
    }
    String time = link.roundTripMillis() == null ? "?" : Units.formatMillis(link.roundTripMillis());
    return link.loss() < LOSS_SHOWN_FROM
        ? time
        : "%s, %s %% lost".formatted(time, Units.formatNumber(100 * link.loss()));
  }
}
