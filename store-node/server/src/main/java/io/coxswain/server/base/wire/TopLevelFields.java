package io.coxswain.server.base.wire;

/// Iterates over the fields of an encoded protobuf message without decoding them. It stops silently
/// at malformed input, which the full decoder reports later.
final class TopLevelFields {
  private final byte[] data;
  private int start;
  private int end;
  private int number;
  private boolean malformed;

  TopLevelFields(byte[] data) {
    this.data = data;
  }

  /// Moves to the next field; false at the end.
  boolean next() {
    start = end;
    if (start >= data.length) {
      return false;
    }
    long tag = readVarint();
    number = (int) (tag >>> 3);
    long length =
        switch ((int) tag & 7) {
          case 0 -> {
            readVarint();
            yield 0;
          }
          case 1 -> Long.BYTES;
          case 2 -> readVarint();
          case 5 -> Integer.BYTES;
          default -> -1;
        };
    if (malformed || length < 0 || length > data.length - end) {
      return false;
    }
    end += (int) length;
    return true;
  }

  int number() {
    return number;
  }

  /// Returns the offset of the current field's tag.
  int start() {
    return start;
  }

  /// Returns the offset just after the current field.
  int end() {
    return end;
  }

  private long readVarint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      if (end >= data.length) {
        break;
      }
      byte next = data[end++];
      value |= (long) (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    malformed = true;
    return 0;
  }
}
