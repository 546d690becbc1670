package io.coxswain.server.statemachine.auth;

import io.coxswain.server.limits.memory.CallOrigin;
import io.grpc.Context;

/// A call that waits for bcrypt.
///
/// @param context is cancelled when the client cancels the call or disconnects, or its deadline passes
public record PasswordCall(CallOrigin origin, Context context) {
  /// The client's address without its port.
  String host() {
    String address = origin.address();
    return address.substring(0, Math.max(0, address.lastIndexOf(':')));
  }
}
