package io.coxswain.server.storage.mvcc.index;

import java.util.Arrays;

/// An immutable leaf of the key tree: consecutive keys and their metadata, packed into one array.
///
/// `bytes` holds the common prefix of the keys and then, for each key, the suffix length, the
/// suffix and the [KeyMeta]. `starts` holds the offset of each key's entry, followed by the end
/// offset. A 64-byte key without a common prefix costs about 90 bytes in total.
final class LeafNode implements KeyNode {
  static final LeafNode EMPTY = new LeafNode(new byte[0], new int[] {0}, 0);

  private final byte[] bytes;
  private final int[] starts;
  private final int prefixLength;

  private LeafNode(byte[] bytes, int[] starts, int prefixLength) {
    this.bytes = bytes;
    this.starts = starts;
    this.prefixLength = prefixLength;
  }

  @Override
  public int keyCount() {
    return starts.length - 1;
  }

  int sizeBytes() {
    return bytes.length;
  }

  /// Returns the position of `key`, or `-(insertion point) - 1` if it is absent.
  int find(byte[] key) {
    int shared = Math.min(prefixLength, key.length);
    int order = Arrays.compareUnsigned(key, 0, shared, bytes, 0, prefixLength);
    if (order != 0) {
      return order < 0 ? -1 : -keyCount() - 1;
    }
    int low = 0;
    int high = keyCount() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      order = compareSuffix(middle, key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  @Override
  public int compareFirstKey(byte[] key) {
    int shared = Math.min(prefixLength, key.length);
    int order = Arrays.compareUnsigned(bytes, 0, prefixLength, key, 0, shared);
    return order == 0 ? compareSuffix(0, key) : order;
  }

  /// Compares the key at `position` with `key`, which must start with the common prefix.
  private int compareSuffix(int position, byte[] key) {
    Varints.Reader in = new Varints.Reader(bytes, starts[position]);
    int length = (int) in.readLong();
    return Arrays.compareUnsigned(
        bytes, in.position(), in.position() + length, key, prefixLength, key.length);
  }

  byte[] key(int position) {
    Varints.Reader in = new Varints.Reader(bytes, starts[position]);
    int length = (int) in.readLong();
    byte[] key = Arrays.copyOf(bytes, prefixLength + length);
    System.arraycopy(bytes, in.position(), key, prefixLength, length);
    return key;
  }

  KeyMeta meta(int position) {
    Varints.Reader in = new Varints.Reader(bytes, starts[position]);
    in.skip((int) in.readLong());
    return KeyMeta.readFrom(in);
  }

  /// This leaf with the key at `position` replaced (same key, new metadata).
  LeafNode withReplaced(int position, byte[] key, KeyMeta meta) {
    return splice(position, position + 1, key, meta);
  }

  /// This leaf with a new key at `position`.
  LeafNode withInserted(int position, byte[] key, KeyMeta meta) {
    if (keyCount() > 0 && sharesPrefix(key)) {
      return splice(position, position, key, meta);
    }
    byte[] first = position == 0 ? key : key(0);
    byte[] last = position == keyCount() ? key : key(keyCount() - 1);
    return new Packer(first, last)
        .copy(this, 0, position)
        .add(key, meta)
        .copy(this, position, keyCount())
        .pack();
  }

  /// This leaf without the key at `position`.
  LeafNode withRemoved(int position) {
    int from = starts[position];
    int gap = starts[position + 1] - from;
    byte[] left = new byte[bytes.length - gap];
    System.arraycopy(bytes, 0, left, 0, from);
    System.arraycopy(bytes, from + gap, left, from, left.length - from);
    int[] leftStarts = new int[starts.length - 1];
    System.arraycopy(starts, 0, leftStarts, 0, position);
    for (int i = position; i < leftStarts.length; i++) {
      leftStarts[i] = starts[i + 1] - gap;
    }
    return leftStarts.length == 1 ? EMPTY : new LeafNode(left, leftStarts, prefixLength);
  }

  /// Returns a leaf with the keys from `from` to `to` (exclusive), recomputing the common prefix.
  LeafNode slice(int from, int to) {
    return new Packer(key(from), key(to - 1)).copy(this, from, to).pack();
  }

  /// Returns a leaf with these keys followed by those of `right`, which must all be greater.
  LeafNode concat(LeafNode right) {
    return new Packer(key(0), right.key(right.keyCount() - 1))
        .copy(this, 0, keyCount())
        .copy(right, 0, right.keyCount())
        .pack();
  }

  private boolean sharesPrefix(byte[] key) {
    return key.length >= prefixLength
        && Arrays.equals(key, 0, prefixLength, bytes, 0, prefixLength);
  }

  private LeafNode splice(int from, int to, byte[] key, KeyMeta meta) {
    Varints part = new Varints(key.length - prefixLength + 32);
    part.writeLong(key.length - prefixLength).writeBytes(key, prefixLength, key.length);
    meta.writeTo(part);
    int grown = part.size() - (starts[to] - starts[from]);
    Varints all = new Varints(bytes.length + grown);
    all.writeBytes(bytes, 0, starts[from]).writeBytes(part.toBytes(), 0, part.size());
    all.writeBytes(bytes, starts[to], bytes.length);
    int more = 1 - (to - from);
    int[] newStarts = new int[starts.length + more];
    System.arraycopy(starts, 0, newStarts, 0, from + 1);
    for (int i = from + 1; i < newStarts.length; i++) {
      newStarts[i] = starts[i - more] + grown;
    }
    return new LeafNode(all.toBytes(), newStarts, prefixLength);
  }

  /// Builds a leaf from sorted keys, using the common prefix of the first and the last key.
  static final class Packer {
    private final byte[] prefix;
    private final Varints out = new Varints(1024);
    private int[] starts = new int[KeyTree.LEAF_KEYS_MAX + 2];
    private int count;

    /// @param first the smallest key that will be added
    /// @param last the greatest key that will be added
    Packer(byte[] first, byte[] last) {
      int mismatch = Arrays.mismatch(first, last);
      prefix = mismatch < 0 ? first : Arrays.copyOf(first, mismatch);
      out.writeBytes(prefix, 0, prefix.length);
    }

    Packer add(byte[] key, KeyMeta meta) {
      beginEntry(key.length);
      out.writeBytes(key, prefix.length, key.length);
      meta.writeTo(out);
      return this;
    }

    Packer copy(LeafNode source, int from, int to) {
      for (int i = from; i < to; i++) {
        byte[] key = source.key(i);
        beginEntry(key.length);
        out.writeBytes(key, prefix.length, key.length);
        Varints.Reader in = new Varints.Reader(source.bytes, source.starts[i]);
        in.skip((int) in.readLong());
        out.writeBytes(source.bytes, in.position(), source.starts[i + 1]);
      }
      return this;
    }

    LeafNode pack() {
      starts = Arrays.copyOf(starts, count + 1);
      starts[count] = out.size();
      return new LeafNode(out.toBytes(), starts, prefix.length);
    }

    private void beginEntry(int keyLength) {
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, count * 2);
      }
      starts[count++] = out.size();
      out.writeLong(keyLength - prefix.length);
    }
  }
}
