package io.coxswain.operator.storeclient;

/// A member's ID in the store, an unsigned 64-bit number. It is printed in hexadecimal, as by
/// `etcdctl`.
public record MemberId(long value) {
  /// Parses a hexadecimal ID, as [#toString] prints it.
  public static MemberId parse(String hexadecimal) {
    return new MemberId(Long.parseUnsignedLong(hexadecimal, 16));
  }

  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
