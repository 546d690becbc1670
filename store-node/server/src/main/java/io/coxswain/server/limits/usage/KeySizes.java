package io.coxswain.server.limits.usage;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.KeysSize;
import io.coxswain.api.admin.MeasureKeysResponse;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/// Finds the largest keys and prefixes. Keys must arrive in sorted order, so that a prefix is
/// complete at the first key outside it. Not thread-safe.
public final class KeySizes {
  private static final int LIMIT_MAX = 1000;
  private static final int NAME_BYTES_MAX = 256;
  private static final Comparator<KeysSize> BY_BYTES = Comparator.comparingLong(KeysSize::getBytes);

  private final Prefixes prefixes;
  private final int limit;
  private final Queue<KeysSize> largestKeys = new PriorityQueue<>(BY_BYTES);
  private final Queue<KeysSize> largestPrefixes = new PriorityQueue<>(BY_BYTES);

  /// The running totals of the prefixes that later keys may still match, longest prefix first.
  private final Deque<KeysSize.Builder> open = new ArrayDeque<>();

  private long keys;
  private long bytes;

  /// @param limit the maximum length of each result list, from 1 to 1000
  public KeySizes(Prefixes prefixes, int limit) {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new IllegalArgumentException(
          "limit is %d, and must be from 1 to %d".formatted(limit, LIMIT_MAX));
    }
    this.prefixes = prefixes;
    this.limit = limit;
  }

  /// @param key must be greater than the previous key
  public void add(ByteString key, int size) {
    keys++;
    bytes += size;
    if (largestKeys.size() < limit || size > largestKeys.element().getBytes()) {
      ByteString name = Prefixes.copyFirstBytes(key, NAME_BYTES_MAX);
      addIfAmongLargest(largestKeys, KeysSize.newBuilder().setName(name).setKeys(1).setBytes(size));
    }
    while (!open.isEmpty() && !key.startsWith(open.element().getName())) {
      addIfAmongLargest(largestPrefixes, open.pop());
    }
    ByteString prefix = prefixes.prefixOf(key);
    if (open.isEmpty() || !open.element().getName().equals(prefix)) {
      open.push(KeysSize.newBuilder().setName(prefix));
    }
    KeysSize.Builder sum = open.element();
    sum.setKeys(sum.getKeys() + 1).setBytes(sum.getBytes() + size);
  }

  /// Returns the result. Call it after the last key.
  public MeasureKeysResponse finish() {
    while (!open.isEmpty()) {
      addIfAmongLargest(largestPrefixes, open.pop());
    }
    return MeasureKeysResponse.newBuilder()
        .setKeys(keys)
        .setBytes(bytes)
        .addAllPrefixes(sortLargestFirst(largestPrefixes))
        .addAllLargest(sortLargestFirst(largestKeys))
        .build();
  }

  private void addIfAmongLargest(Queue<KeysSize> largest, KeysSize.Builder candidate) {
    largest.add(candidate.build());
    if (largest.size() > limit) {
      largest.remove();
    }
  }

  private static List<KeysSize> sortLargestFirst(Queue<KeysSize> largest) {
    return largest.stream().sorted(BY_BYTES.reversed()).toList();
  }
}
