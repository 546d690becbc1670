package io.coxswain.server.storage.mvcc.index;

/// A node of the [KeyTree].
sealed interface KeyNode permits LeafNode, InnerNode {
  /// Returns the number of keys in this subtree.
  int keyCount();

  /// Compares the smallest key in this subtree with `key`. The subtree must not be empty.
  int compareFirstKey(byte[] key);
}
