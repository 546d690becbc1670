package io.coxswain.server.statemachine.apply;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;

/// Result of a command; the same on every member.
sealed interface Result {

  /// @param response etcd's response without its header
  /// @param revision the header's revision
  record Done(MessageLite response, long revision) implements Result {}

  /// The command was rejected and changed nothing.
  record Refused(WireError error) implements Result {}
}
