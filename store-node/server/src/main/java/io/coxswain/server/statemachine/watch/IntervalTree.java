package io.coxswain.server.statemachine.watch;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.keys.KeyRange;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Finds the intervals that contain a key, in O(log n + hits).
///
/// An AVL tree ordered by (start, end), in which each node stores the largest end in its subtree,
/// so that subtrees that end too early are skipped (Cormen et al., "Interval trees"). Each interval
/// maps to a set of values. Not thread-safe.
final class IntervalTree<V> {
  private @Nullable Node<V> root;

  void add(KeyRange interval, V value) {
    root = add(root, interval, value);
  }

  /// Removes the value from the interval, if present.
  void remove(KeyRange interval, V value) {
    root = remove(root, interval, value);
  }

  boolean isEmpty() {
    return root == null;
  }

  /// Visits every value whose interval contains `key`, in interval order.
  void forEachContaining(ByteString key, Consumer<? super V> action) {
    visit(root, key, action);
  }

  /// Height of the tree; at most 1.44 log2(n).
  int height() {
    return height(root);
  }

  private void visit(@Nullable Node<V> node, ByteString key, Consumer<? super V> action) {
    if (node == null || !endsAfter(node.furthestEnd, key)) {
      return;
    }
    visit(node.left, key, action);
    if (KeyRange.BYTEWISE.compare(node.interval.from(), key) <= 0) {
      if (node.interval.endsAfter(key)) {
        node.values.forEach(action);
      }
      visit(node.right, key, action);
    }
  }

  private Node<V> add(@Nullable Node<V> node, KeyRange interval, V value) {
    if (node == null) {
      return new Node<>(interval, value);
    }
    int order = compare(interval, node.interval);
    if (order == 0) {
      node.values.add(value);
      return node;
    }
    if (order < 0) {
      node.left = add(node.left, interval, value);
    } else {
      node.right = add(node.right, interval, value);
    }
    return rebalance(node);
  }

  private @Nullable Node<V> remove(@Nullable Node<V> node, KeyRange interval, V value) {
    if (node == null) {
      return null;
    }
    int order = compare(interval, node.interval);
    if (order < 0) {
      node.left = remove(node.left, interval, value);
    } else if (order > 0) {
      node.right = remove(node.right, interval, value);
    } else {
      node.values.remove(value);
      return node.values.isEmpty() ? removeRoot(node) : node;
    }
    return rebalance(node);
  }

  private @Nullable Node<V> removeRoot(Node<V> node) {
    Node<V> left = node.left;
    Node<V> right = node.right;
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    Node<V> successor = right;
    while (successor.left != null) {
      successor = successor.left;
    }
    successor.right = removeLeftmost(right);
    successor.left = left;
    return rebalance(successor);
  }

  private @Nullable Node<V> removeLeftmost(Node<V> node) {
    if (node.left == null) {
      return node.right;
    }
    node.left = removeLeftmost(node.left);
    return rebalance(node);
  }

  private Node<V> rebalance(Node<V> node) {
    int balance = height(node.left) - height(node.right);
    if (balance > 1) {
      Node<V> left = requireNonNull(node.left);
      if (height(left.left) < height(left.right)) {
        node.left = rotateLeft(left);
      }
      return rotateRight(node);
    }
    if (balance < -1) {
      Node<V> right = requireNonNull(node.right);
      if (height(right.right) < height(right.left)) {
        node.right = rotateRight(right);
      }
      return rotateLeft(node);
    }
    node.updateHeightAndEnd();
    return node;
  }

  private Node<V> rotateRight(Node<V> node) {
    Node<V> top = requireNonNull(node.left);
    node.left = top.right;
    top.right = node;
    node.updateHeightAndEnd();
    top.updateHeightAndEnd();
    return top;
  }

  private Node<V> rotateLeft(Node<V> node) {
    Node<V> top = requireNonNull(node.right);
    node.right = top.left;
    top.left = node;
    node.updateHeightAndEnd();
    top.updateHeightAndEnd();
    return top;
  }

  private static int height(@Nullable Node<?> node) {
    return node == null ? 0 : node.height;
  }

  private static int compare(KeyRange one, KeyRange other) {
    int byStart = KeyRange.BYTEWISE.compare(one.from(), other.from());
    return byStart != 0 ? byStart : compareEnds(one.to(), other.to());
  }

  /// Compares the ends of two intervals. An empty end means unbounded, and sorts last.
  private static int compareEnds(Optional<ByteString> one, Optional<ByteString> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return Boolean.compare(one.isEmpty(), other.isEmpty());
    }
    return KeyRange.BYTEWISE.compare(one.get(), other.get());
  }

  private static boolean endsAfter(Optional<ByteString> end, ByteString key) {
    return end.isEmpty() || KeyRange.BYTEWISE.compare(key, end.get()) < 0;
  }

  private static final class Node<V> {
    private final KeyRange interval;
    private final Set<V> values = LinkedHashSet.newLinkedHashSet(1);
    private @Nullable Node<V> left;
    private @Nullable Node<V> right;
    private int height = 1;

    /// Invariant: the largest end of this node and everything below it.
    private Optional<ByteString> furthestEnd;

    Node(KeyRange interval, V value) {
      this.interval = interval;
      this.furthestEnd = interval.to();
      values.add(value);
    }

    void updateHeightAndEnd() {
      height = 1 + Math.max(IntervalTree.height(left), IntervalTree.height(right));
      furthestEnd = interval.to();
      extendFurthestEnd(left);
      extendFurthestEnd(right);
    }

    private void extendFurthestEnd(@Nullable Node<V> child) {
      if (child != null && compareEnds(child.furthestEnd, furthestEnd) > 0) {
        furthestEnd = child.furthestEnd;
      }
    }
  }
}
