package io.coxswain.server.oracle;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.grpc.MethodDescriptor;
import java.util.List;

/// One thing that [Differential] does to both sides. `user` is who does it; empty: nobody.
sealed interface Step {

  /// One request, and all that is answered until the call ends. An alarm is of the member that is asked.
  record Call(MethodDescriptor<Message, Message> method, Message request, boolean json, String user)
      implements Step {}

  /// A watch that stays open until the next [EndWatches].
  record Watch(WatchCreateRequest request, String user) implements Step {}

  /// All watches catch up and are cancelled; what they have heard is compared.
  record EndWatches() implements Step {}

  /// What `etcdctl` prints.
  record Etcdctl(List<String> words, String input, String user) implements Step {}

  /// For people; that of a call fits into `oracle/requests.txt`.
  default String line() {
    return switch (this) {
      case Call(var method, var request, boolean json, String user) ->
          "%s %s # %s %s"
              .formatted(method.getBareMethodName(), text(request), json ? "JSON" : "gRPC", user);
      case Watch(var request, String user) ->
          "Watch create_request { %s } # %s".formatted(text(request), user);
      case EndWatches() -> "# the watches end";
      case Etcdctl(var words, String input, String user) ->
          "# etcdctl %s <<< '%s' # %s".formatted(String.join(" ", words), input, user);
    };
  }

  private static String text(Message request) {
    return TextFormat.printer().emittingSingleLine(true).printToString(request);
  }
}
