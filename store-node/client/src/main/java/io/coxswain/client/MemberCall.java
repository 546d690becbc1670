package io.coxswain.client;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.header.FreshHash;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// One or more RPCs to the same member. Each RPC sets its own deadline.
public interface MemberCall<T> {
  T execute(Channel member) throws IOException;

  /// A unary RPC. The timeout starts again with each attempt.
  static <Q, R> MemberCall<R> of(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
    return member ->
        ClientCalls.blockingUnaryCall(
            member, method, CallOptions.DEFAULT.withDeadlineAfter(timeout), request);
  }

  static MemberCall<DescribeResponse> describe(Duration timeout) {
    return of(AdminGrpc.getDescribeMethod(), DescribeRequest.getDefaultInstance(), timeout);
  }

  /// A `HashKV` that bypasses the member's cached hashes.
  static MemberCall<HashKVResponse> uncachedHashKv(long revision, Duration timeout) {
    return member ->
        MaintenanceGrpc.newBlockingStub(member)
            .withInterceptors(FreshHash.interceptor())
            .withDeadlineAfter(timeout)
            .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
  }

  /// Turns an expected error into an empty result, so that it causes no failover.
  default MemberCall<Optional<T>> emptyOnError(Predicate<Throwable> expected) {
    return member -> {
      try {
        return Optional.of(execute(member));
      } catch (StatusRuntimeException failed) {
        if (expected.test(failed)) {
          return Optional.empty();
        }
        throw failed;
      }
    };
  }
}
