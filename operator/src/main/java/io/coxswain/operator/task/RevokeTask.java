package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.crd.v1alpha1.StoreTaskStatusBegunBuilder;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.certificate.RevocationProgress;
import io.coxswain.operator.certificate.Revocations;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.Operations;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Credentials;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Revokes and replaces the credentials in an application's Secret.
///
/// [Revocations] revokes the certificates as soon as the task has started, and only once for its
/// UID. The task deletes the user's generated logins, and waits until the members reject the
/// certificates.
record RevokeTask(String uid, String secret) implements TaskOperation {
  @Override
  public TaskVerdict begin(Situation situation) {
    ClusterView view = situation.view();
    return reasonToReject(view)
        .map(why -> TaskVerdict.reject("nothing was revoked, because " + why))
        .orElseGet(() ->
            new TaskVerdict.Begin(
                StoreTaskStatusBegunBuilder.builder().at(Operations.timestamp(view.now())).build(),
                "revoking the credentials of Secret " + secret));
  }

  private Optional<String> reasonToReject(ClusterView view) {
    ClusterNames names = view.names();
    if (view.spec().tls() == null) {
      return Optional.of("the cluster has no spec.tls");
    }
    if (secret.equals(names.clientSecret())) {
      return Optional.empty();
    }
    if (names.secrets().contains(secret)) {
      return Optional.of(
          "the members or the operator need Secret %s; rotate its CA as docs/security.md describes"
              .formatted(secret));
    }
    Optional<UserSpec> user = user(view);
    if (user.isEmpty()) {
      return Optional.of(
          "%s is not the Secret of a user in spec.auth; name %s, %s or %s. The certificates of a deleted user are already revoked"
              .formatted(
                  secret,
                  names.userSecret("USER"),
                  names.userSecret(UserSpec.ROOT),
                  names.clientSecret()));
    }
    return user.filter(found -> found.hasPassword() && found.passwordSecretRef() == null)
        .filter(_ -> Revocations.areUsersManagedElsewhere(view))
        .map(_ ->
            "this operator cannot replace the password; create the task in the owner site or in the"
                + " primary");
  }

  private Optional<UserSpec> user(ClusterView view) {
    return view.spec().wantedUsers().stream()
        .filter(user -> view.names().userSecret(user.name()).equals(secret))
        .findFirst();
  }

  @Override
  public TaskVerdict advance(Situation situation, Begun begun) {
    ClusterView view = situation.view();
    return user(view)
        .filter(_ -> !Revocations.areUsersManagedElsewhere(view))
        .flatMap(user -> replaceLogins(view, user, Instant.parse(begun.at())))
        .or(() -> awaitNewCertificate(view))
        .or(() ->
            RevocationProgress.ofSecret(view, secret)
                .map(obstacle -> TaskVerdict.waitBecause(obstacle.message())))
        .orElseGet(() -> new TaskVerdict.End(Phase.SUCCEEDED, describeResult(view)));
  }

  /// Deletes the logins that existed when the task started. A Secret that holds one of them is
  /// deleted first, because the operator would otherwise create the login again from it.
  private Optional<TaskVerdict> replaceLogins(ClusterView view, UserSpec user, Instant started) {
    Optional<AuthState> store = view.confirmedAuth();
    if (store.isEmpty()) {
      return Optional.of(
          TaskVerdict.waitBecause("waiting for a leader to report the logins of " + user.name()));
    }
    List<AuthChange> deletions =
        UserPlan.usernames(store.get(), user.name()).stream()
            .filter(login -> isWithdrawn(store.get(), user, login, started))
            .<AuthChange>map(AuthChange.DeleteUser::new)
            .toList();
    boolean inSecret =
        Logins.secret(view, user)
            .map(found -> found.entry("username"))
            .filter(login -> wasGeneratedBy(started, user, login))
            .isPresent();
    if (deletions.isEmpty() && !inSecret) {
      return Optional.empty();
    }
    String text = "deleting the revoked logins of user " + user.name();
    return Optional.of(
        new TaskVerdict.Next(
            new Decision.Act(
                new Step.ChangeUsers(
                    new UserPlan.Task(Optional.of(user.name()), text, deletions, inSecret)),
                Reason.TASK_IN_PROGRESS,
                text)));
  }

  /// A login with the user's own name is withdrawn only if it remains from a provided password.
  private static boolean isWithdrawn(
      AuthState store, UserSpec user, String login, Instant started) {
    return login.equals(user.name())
        ? user.hasPassword()
            && user.passwordSecretRef() == null
            && Optional.ofNullable(store.users().get(login))
                .filter(AuthState.User::hasPassword)
                .isPresent()
        : wasGeneratedBy(started, user, login);
  }

  private static boolean wasGeneratedBy(Instant time, UserSpec user, String login) {
    return Credentials.isUsernameFor(user.name(), login)
        && !new Credentials(login, "").createdAt().isAfter(time);
  }

  private Optional<TaskVerdict> awaitNewCertificate(ClusterView view) {
    boolean wanted = secret.equals(view.names().clientSecret()) || user(view).isPresent();
    return Revocations.isRecorded(view, uid)
            && (!wanted || Revocations.hasValidCertificate(view, secret))
        ? Optional.empty()
        : Optional.of(
            TaskVerdict.waitBecause(
                "waiting for the update of the Secrets %s and %s"
                    .formatted(view.names().clientCrlSecret(), secret)));
  }

  private String describeResult(ClusterView view) {
    StringBuilder result =
        new StringBuilder(
            "the members reject the earlier certificates of Secret %s, and its clients must load the new contents"
                .formatted(secret));
    user(view)
        .map(UserSpec::passwordSecretRef)
        .ifPresent(source ->
            result.append("; the password is unchanged, so change it in Secret " + source.name()));
    if (Sites.isMultiSite(view) || view.spec().standby() != null) {
      result.append("; the Secrets of other sites are unchanged");
    }
    if (view.spec().standby() != null) {
      result.append(
          ", and the other cluster of the pair accepts these certificates if its"
              + " spec.tls.clientCASecretName has this cluster's CA");
    }
    return result.toString();
  }
}
