package io.coxswain.operator.observe;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.util.stream.Stream;

/// Classifies API server errors and describes them for users.
public final class ApiErrors {
  /// The API server's entire error message when a `test` operation in a JSON patch fails. The
  /// operator uses `test` operations as preconditions.
  private static final String PATCH_TEST_FAILED =
      "the server rejected our request due to an error in our request";

  private ApiErrors() {}

  /// Whether the object was deleted or modified after it was read.
  public static boolean isOutdated(KubernetesClientException failure) {
    return failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND
        || failure.getCode() == HttpURLConnection.HTTP_CONFLICT;
  }

  /// The API server's message, or an explanation if it sent no useful one.
  public static String describe(KubernetesClientException failure) {
    if (failure.getStatus() != null && failure.getStatus().getMessage() != null) {
      String message = failure.getStatus().getMessage();
      return message.startsWith(PATCH_TEST_FAILED)
          ? "the object changed after the operator had read it"
          : message;
    }
    if (failure.getCode() > 0) {
      return "HTTP status %d with no message".formatted(failure.getCode());
    }
    boolean down =
        Stream.iterate((Throwable) failure, cause -> cause != null, Throwable::getCause)
            .anyMatch(ConnectException.class::isInstance);
    return down
        ? "cannot connect to the API server"
        : "the API server did not respond in time; if it serves other requests, check for a hanging"
            + " admission webhook";
  }
}
