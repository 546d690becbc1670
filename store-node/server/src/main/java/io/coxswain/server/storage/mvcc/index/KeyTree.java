package io.coxswain.server.storage.mvcc.index;

import io.coxswain.server.base.keys.KeyRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The in-memory index of the live keys and their metadata: an immutable B+ tree that stores the
/// key count of each subtree.
///
/// Looking up a key or its rank, and counting the keys in a range, cost O(log n). A [KeyTreeEditor]
/// creates new trees that share all unchanged nodes with this one, so a reader can keep a tree as a
/// consistent snapshot without locks.
///
/// A put copies one leaf (about 2 KB) and, once per batch, the inner nodes above it. See [LeafNode] for
/// the memory per key.
public final class KeyTree {
  static final int LEAF_KEYS_MAX = 32;

  /// A leaf that grows above this is split even if it holds few keys: copying it would cost too much.
  static final int LEAF_BYTES_MAX = 8192;

  static final KeyTree EMPTY = new KeyTree(LeafNode.EMPTY);

  private final KeyNode root;

  KeyTree(KeyNode root) {
    this.root = root;
  }

  KeyNode root() {
    return root;
  }

  public int size() {
    return root.keyCount();
  }

  public @Nullable KeyMeta get(byte[] key) {
    return find(root, key);
  }

  static @Nullable KeyMeta find(KeyNode root, byte[] key) {
    KeyNode node = root;
    while (node instanceof InnerNode inner) {
      node = inner.child(inner.childIndexFor(key));
    }
    LeafNode leaf = (LeafNode) node;
    int position = leaf.find(key);
    return position < 0 ? null : leaf.meta(position);
  }

  /// How many keys are smaller than `key`.
  int rank(byte[] key) {
    int rank = 0;
    KeyNode node = root;
    while (node instanceof InnerNode inner) {
      int child = inner.childIndexFor(key);
      rank += inner.keyCountBefore(child);
      node = inner.child(child);
    }
    int position = ((LeafNode) node).find(key);
    return rank + (position < 0 ? -position - 1 : position);
  }

  /// Returns the number of keys in a range.
  public int count(KeyRange span) {
    int below = rank(span.startKeyBytes());
    byte @Nullable [] to = span.endKeyBytes();
    int upTo = to == null ? size() : rank(to);
    return Math.max(0, upTo - below);
  }

  /// Returns a cursor over the keys of a range, in key order.
  public Walk walk(KeyRange span) {
    return new Walk(root, span);
  }

  /// A cursor over the keys of a range.
  public static final class Walk {
    private final byte @Nullable [] to;
    private final InnerNode[] path;
    private final int[] positions;
    private int depth;
    private LeafNode leaf = LeafNode.EMPTY;
    private int position;
    private byte[] key = {};

    private Walk(KeyNode root, KeyRange span) {
      byte[] from = span.startKeyBytes();
      to = span.endKeyBytes();
      int height = 0;
      for (KeyNode node = root; node instanceof InnerNode inner; node = inner.child(0)) {
        height++;
      }
      path = new InnerNode[height];
      positions = new int[height];
      KeyNode node = root;
      while (node instanceof InnerNode inner) {
        int child = inner.childIndexFor(from);
        path[depth] = inner;
        positions[depth++] = child;
        node = inner.child(child);
      }
      leaf = (LeafNode) node;
      int found = leaf.find(from);
      position = (found < 0 ? -found - 1 : found) - 1;
    }

    public boolean next() {
      position++;
      if (position == leaf.keyCount() && !nextLeaf()) {
        return false;
      }
      key = leaf.key(position);
      return to == null || Arrays.compareUnsigned(key, to) < 0;
    }

    public byte[] key() {
      return key;
    }

    public KeyMeta meta() {
      return leaf.meta(position);
    }

    private boolean nextLeaf() {
      int level = depth - 1;
      while (level >= 0 && positions[level] == path[level].size() - 1) {
        level--;
      }
      if (level < 0) {
        position--; // stay on the last key, so that further calls also return false
        return false;
      }
      KeyNode node = path[level].child(++positions[level]);
      while (node instanceof InnerNode inner) {
        path[++level] = inner;
        positions[level] = 0;
        node = inner.child(0);
      }
      leaf = (LeafNode) node;
      position = 0;
      return true;
    }
  }
}
