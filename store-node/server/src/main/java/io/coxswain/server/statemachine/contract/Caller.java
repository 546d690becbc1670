package io.coxswain.server.statemachine.contract;

/// The identity under which a request is authorized.
///
/// @param user the user name; empty for an anonymous client or a certificate without a common name
/// @param authRevision the auth revision at which the caller was authenticated; 0 if anonymous
public record Caller(String user, long authRevision) {
  /// An unauthenticated client.
  public static final Caller ANONYMOUS = new Caller("", 0);

  /// The caller of a member's internal requests, such as revoking expired leases. It has all
  /// permissions.
  public static final Caller MEMBER = new Caller("", -1);

  public boolean isMember() {
    return authRevision == MEMBER.authRevision;
  }

  public boolean isAuthenticated() {
    return authRevision != ANONYMOUS.authRevision;
  }
}
