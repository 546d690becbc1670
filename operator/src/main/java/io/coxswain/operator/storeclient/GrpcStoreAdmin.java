package io.coxswain.operator.storeclient;

import com.google.protobuf.Message;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.DescribeAuthRequest;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DisarmRemovedMemberRequest;
import io.coxswain.api.admin.DrainClientsRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.RaiseFeatureLevelRequest;
import io.coxswain.api.admin.ReadCoordinationRequest;
import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.api.admin.RedirectGrpc;
import io.coxswain.api.admin.TransferLeadershipRequest;
import io.coxswain.api.admin.UpdateCoordinationRequest;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.header.ReadProbe;
import io.coxswain.tempo.Timing;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Implements [StoreAdmin] over gRPC. It uses etcd's KV service for linearizable reads, etcd's Auth
/// service to change users and roles, and Coxswain's own services for the rest. Thread-safe.
public final class GrpcStoreAdmin implements StoreAdmin {
  private final Channels channels;
  private final MemberDeadlines deadlines;

  /// @param interceptors applied to every gRPC call
  public GrpcStoreAdmin(MemberDeadlines deadlines, ClientInterceptor... interceptors) {
    this(new Channels(List.of(interceptors)), deadlines);
  }

  private GrpcStoreAdmin(Channels channels, MemberDeadlines deadlines) {
    this.channels = channels;
    this.deadlines = deadlines;
  }

  @Override
  public MemberDeadlines deadlines() {
    return deadlines;
  }

  @Override
  public StoreAdmin forElectionTimeout(long electionMillis) {
    return new GrpcStoreAdmin(channels, deadlines.forElectionTimeout(electionMillis));
  }

  @Override
  public MemberCallResult<MemberReport> describe(Endpoint member) {
    var request = DescribeRequest.getDefaultInstance();
    return query(member, AdminGrpc.getDescribeMethod(), request, Wire::toMemberReport);
  }

  @Override
  public MemberCallResult<ReadProof> confirmLeader(Endpoint member) {
    return tryCall(() -> {
      ResponseHeader header =
          call(member, deadlines.query(), KVGrpc.getRangeMethod(), ReadProbe.REQUEST).getHeader();
      return new ReadProof(new MemberId(header.getMemberId()), header.getRaftTerm());
    });
  }

  @Override
  public MemberCallResult<MemberReport> describePeer(Endpoint member) {
    MemberCallResult<MemberReport> answer =
        tryCall(() ->
            Wire.toMemberReport(
                AdminGrpc.newBlockingStub(channels.channelFor(member))
                    .withDeadlineAfter(deadlines.query())
                    .describe(DescribeRequest.getDefaultInstance())));
    if (answer instanceof MemberCallResult.Unreachable) {
      // Drop the channel. gRPC would back off for up to two minutes before reconnecting, although a
      // new pod may already serve this peer URL.
      channels.drop(member);
    }
    return answer;
  }

  @Override
  public MemberCallResult<ReadCoordinationResponse> readSites(Endpoint member) {
    var request = ReadCoordinationRequest.getDefaultInstance();
    return query(member, AdminGrpc.getReadCoordinationMethod(), request, response -> response);
  }

  @Override
  public MemberCallResult<Long> updateSites(Endpoint member, SiteRecord changed) {
    UpdateCoordinationRequest request =
        UpdateCoordinationRequest.newBuilder()
            .setExpectedVersion(changed.version())
            .setContent(changed.content().toByteString())
            .build();
    return tryCall(
        () -> update(member, AdminGrpc.getUpdateCoordinationMethod(), request).getVersion());
  }

  @Override
  public Runnable watchLeader(Endpoint member, Consumer<LeaderAndTerm> onLeader, Runnable onLost) {
    ManagedChannel channel;
    try {
      channel = channels.channelFor(member);
    } catch (StatusRuntimeException unusableCertificate) {
      onLost.run();
      return () -> {};
    }
    return LeaderStream.open(channel, onLeader, onLost);
  }

  @Override
  public MemberCallResult<MemberReport.Membership> applyChange(
      Endpoint leader, long expectedMembershipIndex, MembershipChange change) {
    var request = Wire.toRequest(expectedMembershipIndex, change);
    return tryCall(() ->
        Wire.toMembership(
            update(leader, AdminGrpc.getChangeMembershipMethod(), request).getMembership()));
  }

  @Override
  public MemberCallResult<MemberId> transferLeadership(Endpoint leader, MemberId target) {
    var request = TransferLeadershipRequest.newBuilder().setTargetId(target.value()).build();
    return tryCall(() ->
        new MemberId(
            update(leader, AdminGrpc.getTransferLeadershipMethod(), request).getLeaderId()));
  }

  @Override
  public MemberCallResult<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
    return tryCall(() -> {
      update(leader, AdminGrpc.getSetTimingPolicyMethod(), TuningWire.toRequest(policy));
      return policy;
    });
  }

  @Override
  public MemberCallResult<Long> setTiming(Endpoint member, long expectedEpoch, Timing timing) {
    var request = Wire.toRequest(expectedEpoch, timing);
    return tryCall(
        () -> update(member, AdminGrpc.getSetTimingMethod(), request).getTiming().getEpoch());
  }

  @Override
  public MemberCallResult<SpaceSettings> configureSpace(Endpoint member, SpaceSettings settings) {
    var request = Wire.toRequest(settings);
    return tryCall(() ->
        Wire.toSpaceSettings(
            update(member, AdminGrpc.getConfigureSpaceMethod(), request).getSettings()));
  }

  @Override
  public MemberCallResult<Integer> raiseFeatureLevel(Endpoint member, int level) {
    var request = RaiseFeatureLevelRequest.newBuilder().setLevel(level).build();
    return tryCall(
        () -> update(member, AdminGrpc.getRaiseFeatureLevelMethod(), request).getLevel());
  }

  @Override
  public MemberCallResult<MemberId> disarmRemovedMember(Endpoint member, MemberId removed) {
    var request = DisarmRemovedMemberRequest.newBuilder().setMemberId(removed.value()).build();
    return tryCall(() -> {
      var _ = update(member, AdminGrpc.getDisarmRemovedMemberMethod(), request);
      return removed;
    });
  }

  @Override
  public MemberCallResult<AuthState> describeAuth(Endpoint member) {
    var request = DescribeAuthRequest.getDefaultInstance();
    return query(member, AdminGrpc.getDescribeAuthMethod(), request, AuthWire::toAuthState);
  }

  @Override
  public MemberCallResult<Boolean> acceptsPassword(Endpoint member, String user, String password) {
    var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    try {
      var _ =
          callWithoutFallback(
              member, new AuthWire.Call<>(AuthGrpc.getAuthenticateMethod(), request));
      return new MemberCallResult.Answered<>(true);
    } catch (StatusRuntimeException failure) {
      return WireError.of(failure.getStatus()).equals(Optional.of(WireError.AUTH_FAILED))
          ? new MemberCallResult.Answered<>(false)
          : Wire.toFailedResult(failure);
    }
  }

  @Override
  public MemberCallResult<AuthChange> applyChange(Endpoint member, AuthChange change) {
    return tryCall(() -> {
      var _ = callWithoutFallback(member, AuthWire.toCall(change));
      return change;
    });
  }

  @Override
  public void drainClients(Endpoint member) {
    var _ =
        tryCall(() ->
            RedirectGrpc.newFutureStub(channels.channelFor(member))
                .withDeadlineAfter(deadlines.query())
                .drainClients(DrainClientsRequest.getDefaultInstance()));
  }

  @Override
  public MemberCallResult<List<Tenant>> listTenants(Endpoint member) {
    var request = ListTenantsRequest.getDefaultInstance();
    return query(member, AdminGrpc.getListTenantsMethod(), request, TenantWire::tenants);
  }

  @Override
  public MemberCallResult<TenantChange> applyChange(Endpoint member, TenantChange change) {
    return tryCall(() -> {
      switch (change) {
        case TenantChange.Put(Tenant tenant) ->
            update(member, AdminGrpc.getPutTenantMethod(), TenantWire.toRequest(tenant));
        case TenantChange.Delete(String name) ->
            update(
                member,
                AdminGrpc.getDeleteTenantMethod(),
                DeleteTenantRequest.newBuilder().setName(name).build());
      }
      return change;
    });
  }

  /// Calls the Auth service without the JSON fallback, because its JSON requests are authenticated
  /// only by token and not by client certificate.
  private <Q extends Message, R extends Message> R callWithoutFallback(
      Endpoint member, AuthWire.Call<Q, R> authCall) {
    return ClientCalls.blockingUnaryCall(
        channels.channelFor(member),
        authCall.method(),
        CallOptions.DEFAULT.withDeadlineAfter(deadlines.change().toMillis(), TimeUnit.MILLISECONDS),
        authCall.request());
  }

  @Override
  public void close() {
    channels.close();
  }

  private <Q extends Message, R extends Message, T> MemberCallResult<T> query(
      Endpoint member, MethodDescriptor<Q, R> method, Q request, Function<R, T> convert) {
    return tryCall(() -> convert.apply(call(member, deadlines.query(), method, request)));
  }

  private <Q extends Message, R extends Message> R update(
      Endpoint member, MethodDescriptor<Q, R> method, Q request) {
    return call(member, deadlines.change(), method, request);
  }

  /// Makes a gRPC call, and retries it once through [JsonFallback] if the member closes the
  /// connection. If the first attempt of a conditional change took effect, the retry is rejected
  /// because its expected index or epoch is outdated.
  private <Q extends Message, R extends Message> R call(
      Endpoint member, Duration timeout, MethodDescriptor<Q, R> method, Q request) {
    Deadline deadline = Deadline.after(timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return ClientCalls.blockingUnaryCall(
          channels.channelFor(member), method, CallOptions.DEFAULT.withDeadline(deadline), request);
    } catch (StatusRuntimeException failure) {
      if (!Wire.isConnectionDropped(failure.getStatus())) {
        throw failure;
      }
      try {
        return JsonFallback.call(member, method, request, deadline);
      } catch (IOException fallbackFailure) {
        failure.addSuppressed(fallbackFailure);
        throw failure;
      }
    }
  }

  private static <T> MemberCallResult<T> tryCall(Supplier<T> call) {
    try {
      return new MemberCallResult.Answered<>(call.get());
    } catch (StatusRuntimeException failure) {
      return Wire.toFailedResult(failure);
    }
  }
}
