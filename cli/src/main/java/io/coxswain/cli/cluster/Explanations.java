package io.coxswain.cli.cluster;

import com.google.common.base.Throwables;
import io.coxswain.api.error.WireError;
import io.coxswain.client.Failures;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/// Failures in words that say what to do.
public final class Explanations {
  private Explanations() {}

  public static String of(Throwable failure) {
    return switch (failure) {
      case CompletionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
      case KubernetesClientException refused -> ofKubernetes(refused);
      case StatusRuntimeException call -> ofMember(call);
      default -> Failures.words(failure);
    };
  }

  private static String ofKubernetes(KubernetesClientException refused) {
    String said =
        refused.getStatus() != null && refused.getStatus().getMessage() != null
            ? refused.getStatus().getMessage()
            : Failures.words(Throwables.getRootCause(refused));
    return switch (refused.getCode()) {
      case -1, 0 ->
          "Kubernetes can't be reached: %s. Does kubectl get pods work? --context and --kubeconfig choose another one; without Kubernetes, name the members with --endpoints."
              .formatted(said);
      case HttpURLConnection.HTTP_UNAUTHORIZED ->
          "Kubernetes does not know who you are. Log in again, as for kubectl.";
      case HttpURLConnection.HTTP_FORBIDDEN ->
          said + ". docs/cli.md lists the rights that each command needs.";
      // The API server quotes the whole object before it names a misspelled field.
      default ->
          said.replaceFirst(
              "(?s).*strict decoding error: (.*)",
              "$1. kubectl explain stc.spec lists the fields.");
    };
  }

  private static String ofMember(StatusRuntimeException call) {
    String said = Objects.requireNonNullElse(call.getStatus().getDescription(), "");
    String words = Failures.words(Throwables.getRootCause(call));
    if (said.equals(WireError.USER_EMPTY.text())) {
      return "it asks for a user: add --user NAME:PASSWORD, or --cert and --key";
    }
    if (said.equals(WireError.PERMISSION_DENIED.text())) {
      return "permission denied: this takes a user with the role root";
    }
    if (call.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
      return "it does not know the question: it is etcd, or an older Coxswain";
    }
    if (words.contains("certification path") || words.contains("trust anchors")) {
      return "its certificate is of an unknown authority: add --cacert FILE";
    }
    if (words.contains("certificate_required") || words.contains("bad_certificate")) {
      return "it asks for a certificate that it trusts: add --cert FILE and --key FILE";
    }
    return words;
  }
}
