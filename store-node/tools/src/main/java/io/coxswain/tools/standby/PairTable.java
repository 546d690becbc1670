package io.coxswain.tools.standby;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.Promotion;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// The states of a pair and the transitions that they allow, as pure functions of both clusters'
/// statuses. Each row is tried with the clusters in both orders, so both sites find the same state.
public final class PairTable {
  /// The action that a [Row] prescribes. The replicator applies it to [Match#second()].
  enum Action {
    NONE,
    ATTACH,
    REPLAY,
    FENCE
  }

  /// One rule of the table: a condition on the statuses of two clusters, with the resulting state
  /// and action.
  ///
  /// @param text a message format whose arguments are the names of the first and the second cluster
  record Row(
      PairState state,
      BiPredicate<StandbyStatus, StandbyStatus> condition,
      Action action,
      String text) {}

  /// The rules that determine a pair's state. The first row whose condition holds applies.
  private static final List<Row> ROWS =
      List.of(
          new Row(
              PairState.STARTING,
              (first, _) -> first.getIncarnation() == 0,
              Action.NONE,
              "%1$s is below feature level 2; a new cluster raises its level when all its members"
                  + " have started"),
          new Row(
              PairState.ATTACHING,
              PairTable::tookOverFrom,
              Action.ATTACH,
              "%1$s has taken over, and %2$s does not replicate yet"),
          new Row(
              PairState.SUPERSEDED,
              PairTable::supersedes,
              Action.FENCE,
              "a later promotion has made %1$s the primary, and %2$s is not fenced yet; run a"
                  + " replicator in either site"),
          new Row(
              PairState.TWO_PRIMARIES,
              (first, second) -> isPrimary(first) && isPrimary(second),
              Action.NONE,
              "both clusters accept writes, and neither has taken over from the other; check"
                  + " --remote-endpoints, and then run standby fence for the cluster whose data you"
                  + " give up"),
          new Row(
              PairState.UNRELATED,
              (first, second) -> !Epochs.shareHistory(first, second),
              Action.NONE,
              "the remote endpoints do not belong to this cluster's primary or standby; correct"
                  + " --remote-endpoints. If the primary has lost its data, promote the standby"
                  + " with --force. If it was restored, "
                  + Conflict.SEED_AGAIN),
          new Row(
              PairState.FENCED,
              (first, second) -> isPrimary(first) && isFenced(second),
              Action.NONE,
              "%2$s is fenced, and %1$s is the primary; list the lost writes, and then "
                  + Conflict.SEED_AGAIN),
          new Row(
              PairState.FOLLOWING,
              (first, second) ->
                  isPrimary(first)
                      && canReplayFrom(second, first)
                      && second.getState().getSuccessor() == 0,
              Action.REPLAY,
              "%2$s is the standby of %1$s"),
          new Row(
              PairState.SWITCHING,
              (first, second) -> isDemotedInFavorOf(first, second) && canReplayFrom(second, first),
              Action.REPLAY,
              "%2$s is taking over, and both reject writes; finish its promotion"),
          new Row(
              PairState.DIVERGED,
              (first, _) -> isPrimary(first),
              Action.NONE,
              "the standby differs from its primary, and replays nothing; to keep the standby's"
                  + " data, promote it with --force; otherwise "
                  + Conflict.SEED_AGAIN),
          new Row(
              PairState.NO_PRIMARY,
              (_, _) -> true,
              Action.NONE,
              "neither cluster is the primary, and no switchover can finish; promote the cluster"
                  + " that has the higher revision with --force"));

  private PairTable() {}

  /// The table row that applies to a pair, with both clusters' statuses in the order that satisfies
  /// the row's condition.
  record Match(Row row, StandbyStatus first, StandbyStatus second, boolean localIsSecond) {
    PairState state() {
      return row.state();
    }

    StandbyStatus local() {
      return localIsSecond ? second : first;
    }

    StandbyStatus remote() {
      return localIsSecond ? first : second;
    }

    /// Whether the second cluster can get all writes of the first, as a planned promotion requires.
    boolean canReplicate() {
      return row.action() == Action.ATTACH || row.action() == Action.REPLAY;
    }

    /// Whether the remote cluster is the primary that has replaced the local one.
    boolean forbidsForcedPromotion() {
      return localIsSecond && (state() == PairState.SUPERSEDED || state() == PairState.FENCED);
    }

    /// Whether the local cluster is the primary, and the remote cluster cannot become a primary by
    /// itself.
    boolean isLocalSolePrimary() {
      return !localIsSecond
          && Set.of(PairState.FENCED, PairState.FOLLOWING, PairState.DIVERGED).contains(state());
    }

    String message() {
      String recovery =
          Incarnations.findEarlier(first, second.getState().getPrimary().getIncarnation())
              .filter(_ -> state() == PairState.DIVERGED)
              .map(ended ->
                  "a quorum recovery continued the primary from revision %d, and the standby is at revision %d: "
                      .formatted(ended.getRevision(), second.getRevision()))
              .orElse("");
      return recovery + row.text().formatted(name(!localIsSecond), name(localIsSecond));
    }

    private static String name(boolean local) {
      return local ? "this cluster" : "the other cluster";
    }
  }

  static Match match(StandbyStatus local, StandbyStatus remote) {
    return ROWS.stream()
        .flatMap(row ->
            Stream.of(new Match(row, local, remote, false), new Match(row, remote, local, true)))
        .filter(match -> match.row().condition().test(match.first(), match.second()))
        .findFirst()
        .orElseThrow();
  }

  /// Decides from the remote cluster's status whether a new, empty primary may be bootstrapped.
  public static BootstrapVerdict bootstrapVerdict(StandbyStatus remote) {
    return remote.getRevision() > 1 || !remote.getState().equals(StandbyState.getDefaultInstance())
        ? BootstrapVerdict.REMOTE_HAS_DATA
        : BootstrapVerdict.REMOTE_EMPTY;
  }

  /// Whether a cluster may be raised to a feature level without querying the other cluster. A
  /// primary counts as part of a pair only while its replicator publishes reports.
  public static boolean allowsFeatureLevel(StandbyStatus cluster, int level) {
    return cluster.hasSite()
        ? cluster.getSite().getRemoteSupportedLevel() >= level
        : cluster.getState().getRole() != Role.STANDBY;
  }

  static boolean isPrimary(StandbyStatus cluster) {
    return cluster.getState().getRole() == Role.PRIMARY;
  }

  static boolean isFenced(StandbyStatus cluster) {
    return cluster.getState().getRole() == Role.FENCED;
  }

  private static boolean supersedes(StandbyStatus first, StandbyStatus second) {
    // Check both directions: if a cluster has reused log indexes within one incarnation, each
    // cluster's promotion can appear to be later than the other's.
    return isPrimary(first)
        && !isFenced(second)
        && Epochs.hasLaterPromotion(first, second)
        && !(isPrimary(second) && Epochs.hasLaterPromotion(second, first));
  }

  private static boolean tookOverFrom(StandbyStatus first, StandbyStatus second) {
    Promotion promotion = first.getState().getPromotion();
    return isDemotedInFavorOf(second, first)
        && !promotion.getForced()
        && Epochs.hasLaterPromotion(first, second)
        && promotion.getPredecessor().getIndex() == second.getState().getDemotedIndex();
  }

  private static boolean isDemotedInFavorOf(StandbyStatus demoted, StandbyStatus successor) {
    LogPosition at = demoted.getState().getPrimary();
    return at.getIncarnation() == successor.getIncarnation() && at.getIndex() == 0;
  }

  /// Whether the standby can continue to replay the Raft log of `source`.
  private static boolean canReplayFrom(StandbyStatus standby, StandbyStatus source) {
    StandbyState state = standby.getState();
    return state.getPrimary().getIncarnation() == source.getIncarnation()
        && state.getPrimary().getIndex() > 0
        && !Epochs.hasLaterPromotion(source, standby)
        && !state.getDiverged()
        && (state.getSuccessor() == 0 || state.getSuccessor() == standby.getIncarnation());
  }
}
