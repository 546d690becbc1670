package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether a cluster must serve no application while authentication is off. That holds from
/// the creation of a cluster with `spec.auth`, or from the moment at which the operator enables
/// authentication, until `spec.auth.enabled` is false. The members ConfigMap remembers it, and
/// passes it to the members.
///
/// A cluster that already serves its clients without authentication enables it last, once every
/// user exists, and [#notice] warns until then.
public final class RequiredAuth {
  /// The text of the [#notice].
  public static final String STILL_OFF =
      "authentication is still off, so every client that can connect has access to all keys";

  private RequiredAuth() {}

  public static boolean isRequired(ClusterView view) {
    if (view.spec().wantsAuthOff() || !isDecidedHere(view)) {
      return false;
    }
    return view.confirmedAuth().filter(UserPlan::isEnabledByOperator).isPresent()
        || (isNew(view) ? view.spec().wantsAuthOn() : wasRequired(view));
  }

  /// Whether this operator turns authentication on and off. A standby follows its primary, and a
  /// site follows the owner site.
  public static boolean isDecidedHere(ClusterView view) {
    Role initial = view.spec().startsAsStandby() ? Role.STANDBY : Role.PRIMARY;
    return SiteOwner.isThisSite(view) && view.role().orElse(initial) == Role.PRIMARY;
  }

  /// A StoreCluster that adopts volumes is bootstrapped at once, but has no ConfigMap of its own yet.
  private static boolean isNew(ClusterView view) {
    String config = view.names().membersConfig();
    return !view.bootstrapped()
        || (view.object("ConfigMap", config).filter(view::owns).isEmpty()
            && !view.unreadable().containsKey(new ObjectView.Key("ConfigMap", config)));
  }

  private static boolean wasRequired(ClusterView view) {
    return view.object("ConfigMap", view.names().membersConfig())
        .filter(map -> Boolean.parseBoolean(map.data().get(ClusterNames.REQUIRE_AUTH_KEY)))
        .isPresent();
  }

  /// Whether authentication is on in the store, or has to be.
  public static boolean isInForce(ClusterView view) {
    return isRequired(view) || wasLastSeen(view, true);
  }

  /// Whether the client Service and the clients' Secrets must not be created yet. An import gets
  /// them at once, because its clients prepare for the switchover.
  public static boolean withholdsClientObjects(ClusterView view) {
    return isRequired(view)
        && view.spec().importFrom() == null
        && !hasClientObjects(view)
        && !wasLastSeen(view, true);
  }

  /// A clause to start a message with while clients are served without the authentication that the
  /// spec asks for; otherwise the empty string.
  public static String notice(ClusterView view) {
    boolean closed =
        isRequired(view)
            && (withholdsClientObjects(view) || isAwaitedByLeader(view) || view.leader().isEmpty());
    boolean open = view.spec().wantsAuthOn() && wasLastSeen(view, false) && !closed;
    return open ? STILL_OFF + "; " : "";
  }

  /// Whether the leader rejects applications because authentication is still off.
  public static boolean isAwaitedByLeader(ClusterView view) {
    return view.leader().filter(leader -> leader.report().awaitingAuth()).isPresent();
  }

  private static boolean wasLastSeen(ClusterView view, boolean enabled) {
    return view.lastKnownAuth().filter(store -> store.summary().enabled() == enabled).isPresent();
  }

  private static boolean hasClientObjects(ClusterView view) {
    return Stream.of(
            view.object("Service", view.names().clientService()),
            view.object("Secret", view.names().clientSecret()))
        .flatMap(Optional::stream)
        .anyMatch(object -> !view.isForeign(object));
  }
}
