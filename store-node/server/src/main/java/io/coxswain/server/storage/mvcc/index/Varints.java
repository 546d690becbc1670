package io.coxswain.server.storage.mvcc.index;

import java.util.Arrays;

/// A growable buffer of varints (LEB128: seven bits per byte, low bits first). A negative number
/// takes ten bytes.
public final class Varints {
  private byte[] bytes;
  private int size;

  public Varints(int capacity) {
    bytes = new byte[capacity];
  }

  public Varints writeLong(long value) {
    ensureCapacity(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
    return this;
  }

  Varints writeBytes(byte[] source, int from, int to) {
    ensureCapacity(to - from);
    System.arraycopy(source, from, bytes, size, to - from);
    size += to - from;
    return this;
  }

  public int size() {
    return size;
  }

  public byte[] toBytes() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  private void ensureCapacity(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
    }
  }

  /// Decodes the numbers that a [Varints] wrote.
  public static final class Reader {
    private final byte[] bytes;
    private int position;

    public Reader(byte[] bytes, int position) {
      this.bytes = bytes;
      this.position = position;
    }

    public long readLong() {
      long value = 0;
      for (int shift = 0; shift < 64; shift += 7) {
        byte next = bytes[position++];
        value |= (long) (next & 0x7F) << shift;
        if (next >= 0) {
          return value;
        }
      }
      throw new IllegalStateException("a varint is longer than ten bytes");
    }

    public int position() {
      return position;
    }

    void skip(int count) {
      position += count;
    }
  }
}
