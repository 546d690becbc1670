package io.coxswain.server.storage.mvcc.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Edits a [KeyTree] by copy-on-write, so that readers are unaffected. An inner node is copied on
/// its first change, and is then modified in place until the next [#snapshot()]. Not thread-safe.
public final class KeyTreeEditor {
  /// A node below a quarter of its capacity is merged with a sibling, if the result is at most
  /// three quarters full.
  private static final int LEAF_KEYS_LOW = KeyTree.LEAF_KEYS_MAX / 4;

  private static final int LEAF_KEYS_JOINED = KeyTree.LEAF_KEYS_MAX * 3 / 4;
  private static final int CHILDREN_LOW = InnerNode.CHILDREN_MAX / 4;
  private static final int CHILDREN_JOINED = InnerNode.CHILDREN_MAX * 3 / 4;

  /// Longer separators are not stored, because they would use as much memory as the keys.
  private static final int SEPARATOR_BYTES_MAX = 512;

  private KeyNode root;
  private InnerNode.EditorToken owner = new InnerNode.EditorToken();

  public KeyTreeEditor(KeyTree tree) {
    root = tree.root();
  }

  /// Returns an immutable snapshot of the tree.
  public KeyTree snapshot() {
    owner = new InnerNode.EditorToken();
    return new KeyTree(root);
  }

  /// Returns a view of the tree that is valid only until the next edit.
  public KeyTree current() {
    return new KeyTree(root);
  }

  public @Nullable KeyMeta get(byte[] key) {
    return KeyTree.find(root, key);
  }

  /// Adds a key or replaces its metadata.
  public void put(byte[] key, KeyMeta meta) {
    Changed changed = put(root, key, meta);
    root = changed.node;
    if (changed.right != null) {
      InnerNode above = new InnerNode(owner);
      above.appendFirst(changed.node);
      above.append(changed.separator, changed.right);
      root = above;
    }
  }

  /// Removes a key; nothing happens if it is not there.
  public void remove(byte[] key) {
    if (get(key) == null) {
      return;
    }
    KeyNode left = remove(root, key);
    while (left instanceof InnerNode inner && inner.size() == 1) {
      left = inner.child(0);
    }
    root = left instanceof InnerNode inner && inner.size() == 0 ? LeafNode.EMPTY : left;
  }

  private Changed put(KeyNode node, byte[] key, KeyMeta meta) {
    return switch (node) {
      case LeafNode leaf -> putIntoLeaf(leaf, key, meta);
      case InnerNode inner -> putIntoSubtree(inner.mutableFor(owner), key, meta);
    };
  }

  private Changed putIntoSubtree(InnerNode inner, byte[] key, KeyMeta meta) {
    int position = inner.childIndexFor(key);
    Changed below = put(inner.child(position), key, meta);
    inner.replace(position, below.node);
    if (below.right != null) {
      inner.insert(position + 1, below.separator, below.right);
    }
    if (inner.size() <= InnerNode.CHILDREN_MAX) {
      return new Changed(inner);
    }
    InnerNode right = inner.splitUpperHalf();
    return new Changed(inner, right.separator(0), right);
  }

  private static Changed putIntoLeaf(LeafNode leaf, byte[] key, KeyMeta meta) {
    int found = leaf.find(key);
    if (found >= 0) {
      return new Changed(leaf.withReplaced(found, key, meta));
    }
    int position = -found - 1;
    LeafNode grown = leaf.withInserted(position, key, meta);
    boolean fits =
        grown.keyCount() <= KeyTree.LEAF_KEYS_MAX
            && (grown.sizeBytes() <= KeyTree.LEAF_BYTES_MAX || grown.keyCount() == 1);
    if (fits) {
      return new Changed(grown);
    }
    // On an append, keep the left leaf full. Otherwise ascending keys would leave every leaf half
    // empty.
    int middle = position == leaf.keyCount() ? leaf.keyCount() : grown.keyCount() / 2;
    LeafNode left = grown.slice(0, middle);
    LeafNode right = grown.slice(middle, grown.keyCount());
    return new Changed(left, separatorBetween(left.key(left.keyCount() - 1), right.key(0)), right);
  }

  private KeyNode remove(KeyNode node, byte[] key) {
    return switch (node) {
      case LeafNode leaf -> leaf.withRemoved(leaf.find(key));
      case InnerNode inner -> removeFromSubtree(inner.mutableFor(owner), key);
    };
  }

  private InnerNode removeFromSubtree(InnerNode inner, byte[] key) {
    int position = inner.childIndexFor(key);
    KeyNode below = remove(inner.child(position), key);
    if (below.keyCount() == 0) {
      inner.remove(position);
      return inner;
    }
    inner.replace(position, below);
    if (isUnderfull(below) && !mergeWithRightSibling(inner, position) && position > 0) {
      mergeWithRightSibling(inner, position - 1);
    }
    return inner;
  }

  private static boolean isUnderfull(KeyNode node) {
    return switch (node) {
      case LeafNode leaf -> leaf.keyCount() < LEAF_KEYS_LOW;
      case InnerNode inner -> inner.size() < CHILDREN_LOW;
    };
  }

  private boolean mergeWithRightSibling(InnerNode parent, int position) {
    if (position + 1 >= parent.size()) {
      return false;
    }
    byte[] separator = parent.separator(position + 1);
    KeyNode joined = tryMerge(parent.child(position), separator, parent.child(position + 1));
    if (joined == null) {
      return false;
    }
    parent.remove(position + 1);
    parent.replace(position, joined);
    return true;
  }

  private @Nullable KeyNode tryMerge(KeyNode left, byte[] separator, KeyNode right) {
    if (left instanceof LeafNode leftLeaf && right instanceof LeafNode rightLeaf) {
      boolean fits =
          leftLeaf.keyCount() + rightLeaf.keyCount() <= LEAF_KEYS_JOINED
              && leftLeaf.sizeBytes() + rightLeaf.sizeBytes() <= KeyTree.LEAF_BYTES_MAX / 2;
      return fits ? leftLeaf.concat(rightLeaf) : null;
    }
    if (left instanceof InnerNode leftInner && right instanceof InnerNode rightInner) {
      if (leftInner.size() + rightInner.size() > CHILDREN_JOINED) {
        return null;
      }
      InnerNode joined = leftInner.mutableFor(owner);
      joined.append(separator, rightInner);
      return joined;
    }
    throw new IllegalStateException("neighbours in the key tree differ in height");
  }

  /// Returns the shortest key that is greater than `left` and not greater than `right`, or
  /// [InnerNode#NO_SEPARATOR] if that key is too long.
  static byte[] separatorBetween(byte[] left, byte[] right) {
    int length = Arrays.mismatch(left, right) + 1;
    return length > SEPARATOR_BYTES_MAX ? InnerNode.NO_SEPARATOR : Arrays.copyOf(right, length);
  }

  /// A modified node and, if it was split, its new right sibling.
  private static final class Changed {
    private static final byte[] NOT_SPLIT = {};
    final KeyNode node;
    final byte[] separator;
    final @Nullable KeyNode right;

    Changed(KeyNode node) {
      this(node, NOT_SPLIT, null);
    }

    Changed(KeyNode node, byte[] separator, @Nullable KeyNode right) {
      this.node = node;
      this.separator = separator;
      this.right = right;
    }
  }
}
