package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.ConfigureSpaceRequest;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.server.frontend.gateway.H2Client;
import io.coxswain.server.frontend.gateway.Neighbour;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.sim.SampleMessages;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Every gRPC method that clients and the operator reach, on a whole member: what it lets into its log it can apply, and nobody beside
/// the caller notices. An input holds the method's name, and after the first line break its message.
public final class CallTarget implements FuzzTarget {
  private static final long SECONDS = 30;

  /// Addresses that a member would dial: other hosts are none of our business.
  private static final Pattern FOREIGN = Pattern.compile("://(?!127\\.0\\.0\\.1:[0-9]+\")");

  private static final Map<String, MethodDescriptor<?, ?>> METHODS =
      Stream.of(
              KVGrpc.getServiceDescriptor(),
              WatchGrpc.getServiceDescriptor(),
              LeaseGrpc.getServiceDescriptor(),
              ClusterGrpc.getServiceDescriptor(),
              MaintenanceGrpc.getServiceDescriptor(),
              AuthGrpc.getServiceDescriptor(),
              AdminGrpc.getServiceDescriptor())
          .map(ServiceDescriptor::getMethods)
          .flatMap(methods -> methods.stream())
          .collect(Collectors.toMap(MethodDescriptor::getFullMethodName, Function.identity()));

  private final EmbeddedMember member;
  private final H2Client connection;
  private final Neighbour neighbour;

  public CallTarget(Path directory) throws Exception {
    member = EmbeddedMember.start(directory);
    URI url = URI.create(member.clientUrl());
    connection = new H2Client(new InetSocketAddress(url.getHost(), url.getPort()));
    neighbour = new Neighbour(connection, _ -> {});
  }

  @Override
  public List<byte[]> examples() {
    return METHODS.values().stream()
        .flatMap(method ->
            SampleMessages.of(prototype(method)).stream()
                .map(message -> input(method, message.toByteArray())))
        .toList();
  }

  private static byte[] input(MethodDescriptor<?, ?> method, byte[] message) {
    byte[] name = (method.getFullMethodName() + "\n").getBytes(UTF_8);
    byte[] input = Arrays.copyOf(name, name.length + message.length);
    System.arraycopy(message, 0, input, name.length, message.length);
    return input;
  }

  private static Message prototype(MethodDescriptor<?, ?> method) {
    return (Message)
        requireNonNull(
            ((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype());
  }

  @Override
  public void take(byte[] input) throws Exception {
    int line = 0;
    while (line < input.length && input[line] != '\n') {
      line++;
    }
    MethodDescriptor<?, ?> method = METHODS.get(new String(input, 0, line, UTF_8));
    byte[] message = Arrays.copyOfRange(input, Math.min(input.length, line + 1), input.length);
    if (method == null || endsServiceByRight(method, message)) {
      return;
    }
    if (method.getType() == MethodType.UNARY) {
      H2Client.Answering answer = connection.call(method.getFullMethodName(), message, true);
      assertThat(answer.grpcStatus.get(SECONDS, TimeUnit.SECONDS))
          .as(() -> method.getFullMethodName() + ": " + answer.grpcMessage.getNow(""))
          .satisfies(code ->
              assertThat(code == Status.Code.INTERNAL.value()).isEqualTo(!parses(method, message)))
          .isNotEqualTo(Status.Code.UNKNOWN.value());
    } else {
      connection.call(method.getFullMethodName(), message, true).cancel();
    }
    undo(method, message);
    neighbour.requireService();
  }

  private static boolean parses(MethodDescriptor<?, ?> method, byte[] message) {
    try {
      var _ = prototype(method).getParserForType().parseFrom(message);
      return true;
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }

  /// A voter that isn't there takes the quorum away, and a member that is removed stops.
  private static boolean endsServiceByRight(MethodDescriptor<?, ?> method, byte[] message) {
    try {
      String request = prototype(method).getParserForType().parseFrom(message).toString();
      return switch (requireNonNull(method.getBareMethodName())) {
        case "MemberAdd" -> !request.contains("isLearner: true") || FOREIGN.matcher(request).find();
        case "MemberUpdate" -> FOREIGN.matcher(request).find();
        case "ChangeMembership" -> request.contains("remove {") || FOREIGN.matcher(request).find();
        case "MemberRemove" -> true;
        default -> false;
      };
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }

  /// Takes back what refuses writes by right.
  private void undo(MethodDescriptor<?, ?> method, byte[] message) throws Exception {
    switch (requireNonNull(method.getBareMethodName())) {
      case "Alarm" -> {
        ByteString deactivate = ByteString.copyFrom(new byte[] {8, 2});
        // The last value of a field counts.
        finish(method, ByteString.copyFrom(message).concat(deactivate).toByteArray());
      }
      case "PutTenant" -> {
        if (parses(method, message)) {
          String name = PutTenantRequest.parseFrom(message).getTenant().getName();
          finish(
              AdminGrpc.getDeleteTenantMethod(),
              DeleteTenantRequest.newBuilder().setName(name).build().toByteArray());
        }
      }
      case "ConfigureSpace" -> {
        finish(method, ConfigureSpaceRequest.getDefaultInstance().toByteArray());
      }
      default -> {}
    }
  }

  private void finish(MethodDescriptor<?, ?> method, byte[] message) throws Exception {
    var _ =
        connection
            .call(method.getFullMethodName(), message, true)
            .grpcStatus
            .get(SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    connection.close();
    member.close();
  }
}
