package io.coxswain.server.storage.mvcc.index;

import java.util.Arrays;

/// An inner node of the [KeyTree]. Only the [KeyTreeEditor] that created it may modify it, and only
/// until the editor returns an immutable tree that contains it.
final class InnerNode implements KeyNode {
  static final int CHILDREN_MAX = 64;

  /// A placeholder for a separator that is unused or too long to store. Lookups then compare with
  /// the smallest key in the child's subtree.
  static final byte[] NO_SEPARATOR = {};

  /// An ownership token. An editor copies a node with a different token before modifying it.
  static final class EditorToken {}

  private final EditorToken owner;

  private int size;
  private KeyNode[] children;

  /// For i > 0, `separators[i]` is greater than every key in the subtree of child i - 1, and at
  /// most the smallest key in the subtree of child i.
  private byte[][] separators;

  /// The key count of each child, so that computing a rank need not access the children.
  private int[] counts;

  private int keys;

  InnerNode(EditorToken owner) {
    this.owner = owner;
    this.children = new KeyNode[8];
    this.separators = new byte[8][];
    this.counts = new int[8];
  }

  private InnerNode(EditorToken owner, InnerNode other) {
    this.owner = owner;
    this.size = other.size;
    this.children = other.children.clone();
    this.separators = other.separators.clone();
    this.counts = other.counts.clone();
    this.keys = other.keys;
  }

  InnerNode mutableFor(EditorToken editor) {
    return owner == editor ? this : new InnerNode(editor, this);
  }

  @Override
  public int keyCount() {
    return keys;
  }

  int size() {
    return size;
  }

  KeyNode child(int position) {
    return children[position];
  }

  byte[] separator(int position) {
    return separators[position];
  }

  /// Returns the position of the child whose key range contains `key`.
  int childIndexFor(byte[] key) {
    int low = 1;
    int high = size - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (compareLowerBound(middle, key) <= 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return low - 1;
  }

  private int compareLowerBound(int child, byte[] key) {
    byte[] separator = separators[child];
    return separator.length == 0
        ? children[child].compareFirstKey(key)
        : Arrays.compareUnsigned(separator, key);
  }

  @Override
  public int compareFirstKey(byte[] key) {
    return children[0].compareFirstKey(key);
  }

  /// Returns the number of keys in the subtrees to the left of `child`.
  int keyCountBefore(int child) {
    int sum = 0;
    for (int i = 0; i < child; i++) {
      sum += counts[i];
    }
    return sum;
  }

  void appendFirst(KeyNode child) {
    insert(0, NO_SEPARATOR, child);
  }

  void append(byte[] separator, KeyNode child) {
    insert(size, separator, child);
  }

  void insert(int position, byte[] separator, KeyNode child) {
    if (size == children.length) {
      int capacity = size * 2;
      children = Arrays.copyOf(children, capacity);
      separators = Arrays.copyOf(separators, capacity);
      counts = Arrays.copyOf(counts, capacity);
    }
    int moved = size - position;
    System.arraycopy(children, position, children, position + 1, moved);
    System.arraycopy(separators, position, separators, position + 1, moved);
    System.arraycopy(counts, position, counts, position + 1, moved);
    children[position] = child;
    separators[position] = separator;
    counts[position] = child.keyCount();
    size++;
    keys += child.keyCount();
  }

  /// Sets a child and updates the key counts. Also call it after modifying a child in place.
  void replace(int position, KeyNode child) {
    keys += child.keyCount() - counts[position];
    children[position] = child;
    counts[position] = child.keyCount();
  }

  void remove(int position) {
    keys -= counts[position];
    int moved = size - position - 1;
    System.arraycopy(children, position + 1, children, position, moved);
    System.arraycopy(separators, position + 1, separators, position, moved);
    System.arraycopy(counts, position + 1, counts, position, moved);
    size--;
    children[size] = LeafNode.EMPTY; // let the node be garbage-collected
  }

  /// Moves the upper half into a new node of the same owner.
  InnerNode splitUpperHalf() {
    InnerNode right = new InnerNode(owner);
    int half = size / 2;
    for (int i = half; i < size; i++) {
      right.append(separators[i], children[i]);
    }
    while (size > half) {
      remove(size - 1);
    }
    return right;
  }

  /// Appends all children of `right`. `separator` is a lower bound for their keys.
  void append(byte[] separator, InnerNode right) {
    append(separator, right.children[0]);
    for (int i = 1; i < right.size; i++) {
      append(right.separators[i], right.children[i]);
    }
  }
}
