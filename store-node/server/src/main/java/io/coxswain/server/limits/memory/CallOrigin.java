package io.coxswain.server.limits.memory;

/// The client that a call comes from. This record is for accounting only, and must not be used for
/// authorization.
///
/// @param connection identifies the client's connection
/// @param address the client's address, for logs
/// @param holder the user or [Holder#ANONYMOUS] if authentication is enabled, else the connection
public record CallOrigin(Holder connection, String address, Holder holder) {
  public static final CallOrigin INTERNAL = new CallOrigin(Holder.INTERNAL, "", Holder.INTERNAL);
}
