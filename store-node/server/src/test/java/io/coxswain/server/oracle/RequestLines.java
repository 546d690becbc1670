package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.lock.LockGrpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Requests as lines of text: the name of a method, and its request as protocol-buffer text; several for a stream, with bars between them.
/// `$SELF` is the asked member's id, `$LEARNER` the other one's, `$X(9)` nine letters.
final class RequestLines {
  private RequestLines() {}

  /// Asks both sides what a line says: a method, and the text of its request.
  static void ask(Sides sides, String line) throws IOException {
    ask(sides, method(nameIn(line)), requestIn(line));
  }

  static String nameIn(String line) {
    return line.substring(0, (line + " ").indexOf(' '));
  }

  static String requestIn(String line) {
    return line.substring(Math.min(line.length(), nameIn(line).length() + 1));
  }

  private static <Q extends Message, R extends Message> void ask(
      Sides sides, MethodDescriptor<Q, R> method, String text) throws IOException {
    if (method.getType() == MethodDescriptor.MethodType.UNARY) {
      sides.ask(method, parse(method, sides.theirs, text), parse(method, sides.ours, text));
      return;
    }
    List<Q> requests = new ArrayList<>();
    for (String one : text.split(" \\| ", -1)) {
      requests.add(parse(method, sides.theirs, one));
    }
    sides.converse(
        method.getBareMethodName() + " " + text, method, requests, RequestLines::grouped);
  }

  static void converse(Sides sides, String title, List<WatchRequest> requests) {
    sides.converse(title, WatchGrpc.getWatchMethod(), requests, RequestLines::grouped);
  }

  /// What belongs to one watch, in its order; how events and the keys of a range are spread over responses is left to the server.
  private static String grouped(List<? extends Message> answers) {
    Map<Long, StringBuilder> byWatch = new TreeMap<>();
    for (Message answer : joined(answers)) {
      long watch = answer instanceof WatchResponse response ? response.getWatchId() : 0;
      StringBuilder text = byWatch.computeIfAbsent(watch, _ -> new StringBuilder());
      if (answer instanceof WatchResponse response && response.getEventsCount() > 0) {
        text.append(
            response.getEventsList().stream().map(Canonical::text).collect(joining("\n    ")));
      } else {
        text.append(Canonical.text(answer));
      }
      text.append("\n    ");
    }
    return byWatch.toString();
  }

  private static List<? extends Message> joined(List<? extends Message> answers) {
    RangeStreamResponse.Builder range = RangeStreamResponse.newBuilder();
    for (Message answer : answers) {
      if (!(answer instanceof RangeStreamResponse chunk)) {
        return answers;
      }
      range.mergeFrom(chunk);
    }
    return answers.isEmpty() ? answers : List.of(range.build());
  }

  /// Lines of a resource, without blank ones and comments.
  static List<String> lines(String resource) throws IOException {
    try (InputStream in = requireNonNull(RequestLines.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    }
  }

  static MethodDescriptor<Message, Message> method(String name) {
    return methods()
        .filter(method -> name.equals(method.getBareMethodName()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no method is called " + name));
  }

  @SuppressWarnings("unchecked") // every method of these services takes and answers messages
  static Stream<MethodDescriptor<Message, Message>> methods() {
    return Stream.of(
            KVGrpc.getServiceDescriptor(),
            WatchGrpc.getServiceDescriptor(),
            LeaseGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor(),
            MaintenanceGrpc.getServiceDescriptor(),
            AuthGrpc.getServiceDescriptor(),
            LockGrpc.getServiceDescriptor(),
            ElectionGrpc.getServiceDescriptor())
        .map(ServiceDescriptor::getMethods)
        .flatMap(Collection::stream)
        .map(method -> (MethodDescriptor<Message, Message>) method);
  }

  /// The request that says nothing.
  static <Q extends Message> Q empty(MethodDescriptor<Q, ?> method) {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
    return requireNonNull(marshaller.getMessagePrototype());
  }

  @SuppressWarnings("unchecked") // the builder of a message builds that message
  static <Q extends Message> Q parse(
      MethodDescriptor<Q, ?> method, ManagedChannel side, String text) throws IOException {
    Message.Builder request = empty(method).newBuilderForType();
    TextFormat.merge(resolved(side, text), request);
    return (Q) request.build();
  }

  private static String resolved(ManagedChannel side, String text) {
    String resolved = text;
    if (text.contains("$SELF")) {
      resolved = resolved.replace("$SELF", Long.toUnsignedString(self(side)));
    }
    if (text.contains("$LEARNER")) {
      resolved = resolved.replace("$LEARNER", Long.toUnsignedString(other(side)));
    }
    int letters = resolved.indexOf("$X(");
    if (letters >= 0) {
      int end = resolved.indexOf(')', letters);
      int count = Integer.parseInt(resolved.substring(letters + 3, end));
      resolved = resolved.substring(0, letters) + "x".repeat(count) + resolved.substring(end + 1);
    }
    return resolved;
  }

  static long self(ManagedChannel side) {
    return Sides.call(side, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
        .getHeader()
        .getMemberId();
  }

  /// The member that is not the asked one; 5 (nobody) if there is none.
  private static long other(ManagedChannel side) {
    long self = self(side);
    return Sides.call(
            side, ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
        .getMembersList()
        .stream()
        .map(Member::getID)
        .filter(id -> id != self)
        .findFirst()
        .orElse(5L);
  }
}
