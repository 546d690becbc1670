package io.coxswain.operator.controller;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.assess.TransportChoice;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.resource.DesiredObjects;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.Transport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Emits the Events about authentication, CAs and backups that a user must not miss.
final class ProtectionEvents {

  private final EventWriter events;
  private final EventWriter.Subject subject;
  private final ClusterView view;

  ProtectionEvents(EventWriter events, EventWriter.Subject subject, ClusterView view) {
    this.events = events;
    this.subject = subject;
    this.view = view;
  }

  /// Reports the CAs that these writes have created.
  void afterApply(DesiredObjects desired, ClusterWriter.Applied applied) {
    List<String> cas = List.of(view.names().memberCaSecret(), view.names().clientCaSecret());
    for (HasMetadata object : desired.apply()) {
      String name = object.getMetadata().getName();
      if (object instanceof Secret secret
          && cas.contains(name)
          && applied.versions().containsKey(DesiredObjects.key(secret))) {
        reportCa(name, SecretView.of(secret));
      }
    }
  }

  private void reportCa(String secret, SecretView written) {
    Optional<SecretView> before = Optional.ofNullable(view.secrets().get(secret));
    if (before
        .map(found -> found.entry(SecretView.CERTIFICATE))
        .equals(Optional.of(written.entry(SecretView.CERTIFICATE)))) {
      return;
    }
    String created = "created a new CA in Secret " + secret;
    boolean lost =
        before.flatMap(SecretView::keyedCertificate).isEmpty()
            && Encryption.recordedTransport(view).filter(Transport::acceptsTls).isPresent();
    if (lost) {
      events.emitWarning(
          subject,
          Reason.CA_CREATED,
          created
              + ", because the previous one is missing; refresh any copies of the clients' Secrets",
          secret,
          1);
    } else {
      events.emitNormal(subject, Reason.CA_CREATED, created);
    }
  }

  /// Keeps a Warning Event for each lasting problem of the spec.
  void afterReconcile(StoreClusterStatus status) {
    Stream.ofNullable(status.conditions())
        .flatMap(List::stream)
        .filter(condition -> condition.reason().equals(Reason.AUTH_KEPT.pascalCase()))
        .filter(condition -> condition.type().equals("AuthReady"))
        .forEach(kept -> events.keepWarning(subject, Reason.AUTH_KEPT, kept.message()));
    TransportChoice.warning(view)
        .filter(_ -> view.specProblems().isEmpty() && !view.specFields().hasPrunedFields())
        .ifPresent(why -> events.keepWarning(subject, Reason.TRANSPORT_NOT_CHOSEN, why));
  }

  /// Reports that authentication is still off, if the new status is the first to say so.
  void afterStatusWrite(StoreClusterStatus status) {
    if (authNotice(view.status()).isEmpty()) {
      authNotice(status)
          .ifPresent(
              notice -> events.emitWarning(subject, Reason.AUTH_STILL_OFF, notice, "AuthReady", 1));
    }
  }

  private static Optional<String> authNotice(StoreClusterStatus status) {
    return Optional.ofNullable(status.conditions()).orElse(List.of()).stream()
        .filter(condition -> condition.type().equals("AuthReady"))
        .map(Condition::message)
        .filter(message -> message.contains(RequiredAuth.STILL_OFF))
        .map(message -> message.substring(message.indexOf(RequiredAuth.STILL_OFF)))
        .findFirst();
  }

  /// Reports a step that has disabled authentication.
  void afterStep(Step step) {
    if (step instanceof Step.ChangeUsers(var task) && task.disablesAuth()) {
      events.emitWarning(
          subject,
          Reason.AUTH_DISABLED,
          "authentication is off, as the spec asks: every client that can connect"
              + " has access to all keys",
          "auth",
          1);
    }
  }
}
