package io.coxswain.cli.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.client.MemberCall;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The program that serves some endpoints.
public enum ServerKind {
  COXSWAIN,
  ETCD,
  /// No endpoint responded to gRPC.
  UNKNOWN;

  /// Sends `Describe`, which etcd does not implement, to all endpoints, and returns at the first
  /// response. It does not log in, because that needs a quorum.
  public static ServerKind of(EndpointCluster cluster, Duration timeout) {
    try (EndpointCluster anonymous = cluster.withoutLogin()) {
      BlockingQueue<ServerKind> results = new LinkedBlockingQueue<>();
      List<Members.Address> endpoints = anonymous.entryAddresses();
      for (Members.Address endpoint : endpoints) {
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              ServerKind kind = UNKNOWN;
              try {
                kind =
                    anonymous
                        .members()
                        .send(endpoint, member -> describe(member, timeout))
                        .response()
                        .orElse(UNKNOWN);
              } catch (RuntimeException _) {
                // The command meets the same failure again, and reports it.
              } finally {
                results.add(kind);
              }
            });
      }
      ServerKind best = UNKNOWN;
      for (int i = 0; i < endpoints.size() && best == UNKNOWN; i++) {
        best = Uninterruptibles.takeUninterruptibly(results);
      }
      return best;
    }
  }

  private static ServerKind describe(Channel member, Duration timeout) throws IOException {
    try {
      var _ = MemberCall.describe(timeout).execute(member);
      return COXSWAIN;
    } catch (StatusRuntimeException failed) {
      Status status = failed.getStatus();
      return switch (status.getCode()) {
        // gRPC also reports an HTTP server's 404 as unimplemented.
        case UNIMPLEMENTED ->
            String.valueOf(status.getDescription()).contains("unknown service") ? ETCD : UNKNOWN;
        default ->
            String.valueOf(status.getDescription()).startsWith("etcdserver:") ? COXSWAIN : UNKNOWN;
      };
    }
  }
}
