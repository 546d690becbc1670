package io.coxswain.server.storage.mvcc.index;

import java.util.ArrayList;
import java.util.List;

/// Bulk-loads a [KeyTree] from sorted keys, building each node once.
public final class KeyTreeBuilder {
  /// Nodes are not filled completely, so that the first puts do not split every node.
  private static final int LEAF_KEYS = KeyTree.LEAF_KEYS_MAX * 7 / 8;

  private static final int CHILDREN = InnerNode.CHILDREN_MAX * 7 / 8;

  private final List<KeyNode> leaves = new ArrayList<>();
  private final List<byte[]> separators = new ArrayList<>();
  private final List<byte[]> keys = new ArrayList<>();
  private final List<KeyMeta> metas = new ArrayList<>();
  private final InnerNode.EditorToken mark = new InnerNode.EditorToken();
  private int pendingBytes;
  private byte[] lastKey = {};

  public void append(byte[] key, KeyMeta meta) {
    if (keys.size() == LEAF_KEYS
        || (pendingBytes > KeyTree.LEAF_BYTES_MAX / 2 && !keys.isEmpty())) {
      finishLeaf();
    }
    keys.add(key);
    metas.add(meta);
    pendingBytes += key.length;
  }

  public KeyTree build() {
    if (!keys.isEmpty()) {
      finishLeaf();
    }
    if (leaves.isEmpty()) {
      return KeyTree.EMPTY;
    }
    List<KeyNode> level = leaves;
    List<byte[]> bounds = separators;
    while (level.size() > 1) {
      List<KeyNode> above = new ArrayList<>();
      List<byte[]> boundsAbove = new ArrayList<>();
      for (int from = 0; from < level.size(); from += CHILDREN) {
        int to = Math.min(level.size(), from + CHILDREN);
        InnerNode inner = new InnerNode(mark);
        for (int i = from; i < to; i++) {
          inner.append(bounds.get(i), level.get(i));
        }
        above.add(inner);
        boundsAbove.add(bounds.get(from));
      }
      level = above;
      bounds = boundsAbove;
    }
    return new KeyTree(level.getFirst());
  }

  private void finishLeaf() {
    byte[] first = keys.getFirst();
    LeafNode.Packer packer = new LeafNode.Packer(first, keys.getLast());
    for (int i = 0; i < keys.size(); i++) {
      packer.add(keys.get(i), metas.get(i));
    }
    separators.add(
        leaves.isEmpty() ? InnerNode.NO_SEPARATOR : KeyTreeEditor.separatorBetween(lastKey, first));
    leaves.add(packer.pack());
    lastKey = keys.getLast();
    keys.clear();
    metas.clear();
    pendingBytes = 0;
  }
}
