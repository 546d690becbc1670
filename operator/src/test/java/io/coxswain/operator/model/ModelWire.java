package io.coxswain.operator.model;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The way from the operator to what it writes: Kubernetes, the store, its own status. It may break at one
/// write, in each of the ways in which that can happen.
public final class ModelWire {
  /// How it breaks.
  public enum Break {
    /// The operator dies before the write.
    DIES_BEFORE,
    /// The write arrives, and the operator dies before it hears of it.
    DIES_AFTER,
    /// The write arrives, its reply doesn't.
    REPLY_LOST
  }

  private final int breakAt;
  private final Break how;
  private int writes;

  private ModelWire(int breakAt, Break how) {
    this.breakAt = breakAt;
    this.how = how;
  }

  /// Never breaks.
  public static ModelWire sound() {
    return new ModelWire(-1, Break.DIES_BEFORE);
  }

  /// Breaks at that write, counted from 0.
  public static ModelWire breaking(int write, Break how) {
    return new ModelWire(write, how);
  }

  /// Runs a scenario once for each of its writes and breaks at that write. The sample is every tenth write.
  ///
  /// @return the number of writes in the undisturbed scenario, which runs last
  public static int breakingAtEach(Break how, Consumer<ModelWire> life) {
    int stride = Tier.choose(10, 1);
    for (int write = firstWrite(how, stride); ; write += stride) {
      ModelWire wire = breaking(write, how);
      life.accept(wire);
      if (wire.writes() <= write) {
        return wire.writes();
      }
    }
  }

  /// Where a sample of every `stride`-th write starts, so that each kind of break hits different writes.
  public static int firstWrite(Break how, int stride) {
    return List.of(Break.values()).indexOf(how) * stride / Break.values().length;
  }

  /// How many writes it has carried or broken at.
  public int writes() {
    return writes;
  }

  public boolean hasBroken() {
    return !isSound() && writes > breakAt;
  }

  boolean isSound() {
    return breakAt < 0;
  }

  @Override
  public String toString() {
    return isSound() ? "sound" : "broken (%s at write %d)".formatted(how, breakAt);
  }

  <T> T carry(Supplier<T> write) {
    boolean breaks = writes++ == breakAt;
    if (breaks && how == Break.DIES_BEFORE) {
      throw new Died();
    }
    T reply = write.get();
    if (breaks && how == Break.DIES_AFTER) {
      throw new Died();
    }
    if (breaks) {
      throw new KubernetesClientException("the response was lost");
    }
    return reply;
  }

  /// The operator's process ends. It is an `Error`, so that no handler of the operator runs.
  public static final class Died extends Error {
    private static final long serialVersionUID = 1L;
  }
}
