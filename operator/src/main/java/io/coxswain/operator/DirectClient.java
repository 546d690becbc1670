package io.coxswain.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;

/// Opens a Kubernetes client that uses the in-cluster configuration or a kubeconfig, but never a
/// proxy.
///
/// Administrators often inject `HTTPS_PROXY` and `NO_PROXY` into every pod. By default the client
/// reads these variables. It then fails to start if a value lacks a port or contains a space, and
/// otherwise sends the operator's token to a machine outside the cluster.
public final class DirectClient {
  /// The timeout of a request to the API server. It is longer than the default admission webhook
  /// timeout of 10 s, so that the operator receives the API server's error, which names the webhook
  /// that timed out.
  private static final int REQUEST_TIMEOUT_MILLIS = 12_000;

  /// One retry is enough, because reconciles are retried too. With more retries, the operator would
  /// need over half a minute to report an HTTP 500.
  private static final int RETRIES = 1;

  private DirectClient() {}

  static KubernetesClient open(Interceptor... interceptors) {
    return open(Config.autoConfigure(null), interceptors);
  }

  /// Opens a client for the given configuration.
  ///
  /// @param interceptors applied to every request
  public static KubernetesClient open(Config config, Interceptor... interceptors) {
    config.setHttpProxy(null);
    config.setHttpsProxy(null);
    config.setNoProxy(null);
    config.setRequestTimeout(REQUEST_TIMEOUT_MILLIS);
    config.setRequestRetryBackoffLimit(RETRIES);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientBuilderConsumer(http -> {
          for (Interceptor interceptor : interceptors) {
            http.addOrReplaceInterceptor(interceptor.getClass().getName(), interceptor);
          }
        })
        .build();
  }
}
