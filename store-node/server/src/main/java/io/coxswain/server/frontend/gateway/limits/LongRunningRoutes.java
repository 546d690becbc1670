package io.coxswain.server.frontend.gateway.limits;

import java.util.List;

/// The calls that wait for other clients or stay open, as gRPC methods and as JSON routes.
final class LongRunningRoutes {
  private static final List<String> ENDINGS =
      List.of(
          "/v3lockpb.Lock/Lock",
          "/v3electionpb.Election/Campaign",
          "/v3electionpb.Election/Observe",
          "/etcdserverpb.Watch/Watch",
          "/etcdserverpb.Lease/LeaseKeepAlive",
          "/lock/lock",
          "/election/campaign",
          "/election/observe",
          "/watch",
          "/lease/keepalive");

  private LongRunningRoutes() {}

  /// @param target the path of a request, with or without a query
  static boolean contains(CharSequence target) {
    String path = target.toString().split("\\?", 2)[0];
    return ENDINGS.stream().anyMatch(path::endsWith);
  }
}
