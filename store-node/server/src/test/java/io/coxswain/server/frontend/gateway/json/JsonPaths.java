package io.coxswain.server.frontend.gateway.json;

import io.grpc.MethodDescriptor;

/// The gateway's paths, for tests in other packages.
public final class JsonPaths {
  private JsonPaths() {}

  /// Such as `/v3/kv/put`.
  public static String of(MethodDescriptor<?, ?> method) {
    return JsonRoutes.METHODS.entrySet().stream()
        .filter(route -> route.getValue().equals(method))
        .map(route -> "/v3/" + route.getKey())
        .sorted()
        .findFirst()
        .orElseThrow();
  }
}
