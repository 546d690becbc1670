package io.coxswain.operator.controller;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects the [Platform] from the API server's `/version` and its OpenShift API group. By default,
/// every authenticated user may read both.
public final class PlatformProbe {
  private static final Logger LOG = LoggerFactory.getLogger(PlatformProbe.class);
  private static final String OPENSHIFT = "/apis/security.openshift.io";

  /// The first Kubernetes minor version that enables the `sleep` action for `preStop` hooks. In
  /// 1.29 its feature gate is off by default, and a pod that uses it is rejected.
  private static final int FIRST_MINOR_WITH_SLEEP_HOOK = 30;

  private static final Pattern MINOR = Pattern.compile("v1\\.([0-9]{1,4})\\b");

  /// The source of the UID and fsGroup of pods.
  public enum UserIds {
    AUTO,
    FIXED,
    PLATFORM
  }

  private PlatformProbe() {}

  /// @throws KubernetesClientException if the API server does not respond. There is no default,
  ///     because a wrong guess could get every pod rejected.
  public static Platform detect(KubernetesClient client, UserIds ids) {
    boolean assignsIds =
        ids == UserIds.AUTO ? get(client, OPENSHIFT).isPresent() : ids == UserIds.PLATFORM;
    boolean hasSleepHook =
        get(client, "/version")
            .map(json -> client.getKubernetesSerialization().unmarshal(json, JsonNode.class))
            .map(version -> MINOR.matcher(version.path("gitVersion").asText()))
            .filter(Matcher::lookingAt)
            .filter(minor -> Integer.parseInt(minor.group(1)) >= FIRST_MINOR_WITH_SLEEP_HOOK)
            .isPresent();
    return new Platform(assignsIds, hasSleepHook);
  }

  private static Optional<String> get(KubernetesClient client, String path) {
    try {
      return Optional.ofNullable(client.raw(path));
    } catch (KubernetesClientException failure) {
      if (failure.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw failure;
      }
      LOG.atWarn()
          .addKeyValue("reason", ApiErrors.describe(failure))
          .addKeyValue("remedy", "bind the ClusterRole system:discovery to the operator")
          .log("cannot detect the platform's features, and assumes that they are absent");
      return Optional.empty();
    }
  }
}
