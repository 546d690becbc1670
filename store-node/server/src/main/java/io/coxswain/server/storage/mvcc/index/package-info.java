/// **The in-memory index from each key to its latest revision.**
///
/// `KeyTree` is an immutable B+ tree, so a reader keeps a consistent view without a lock. `KeyTreeEditor` makes the next tree by copying the
/// nodes that it changes, and `KeyTreeBuilder` builds a tree from sorted keys.
///
/// Start reading at `KeyTree`.
@NullMarked
package io.coxswain.server.storage.mvcc.index;

import org.jspecify.annotations.NullMarked;
