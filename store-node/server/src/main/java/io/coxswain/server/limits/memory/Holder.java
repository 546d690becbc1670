package io.coxswain.server.limits.memory;

/// The user, connection or host to which a pool charges a resource.
public record Holder(Kind kind, String name) {
  /// All clients without valid credentials while authentication is enabled. They form one holder,
  /// so that a client cannot enlarge its share by opening more connections.
  public static final Holder ANONYMOUS = new Holder(Kind.ANONYMOUS, "");

  /// Callers inside the process that act for no client.
  public static final Holder INTERNAL = new Holder(Kind.INTERNAL, "");

  /// The type of holder. It distinguishes a user from a connection or host of the same name.
  public enum Kind {
    USER,
    CONNECTION,
    HOST,
    ANONYMOUS,
    INTERNAL
  }

  public static Holder user(String name) {
    return new Holder(Kind.USER, name);
  }

  public static Holder connection(long number) {
    return new Holder(Kind.CONNECTION, Long.toString(number));
  }

  public static Holder host(String address) {
    return new Holder(Kind.HOST, address);
  }

  public boolean isUser() {
    return kind == Kind.USER;
  }
}
