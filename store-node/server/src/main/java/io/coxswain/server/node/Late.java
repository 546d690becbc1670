package io.coxswain.server.node;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A set-once reference that breaks circular dependencies between a member's components. It is set
/// during startup. Thread-safe.
public final class Late<T> {
  private final String name;
  private volatile @Nullable T part;

  /// @param name identifies the value in error messages
  public Late(String name) {
    this.name = name;
  }

  /// Sets the value and returns it.
  public T set(T made) {
    if (part != null) {
      throw new IllegalStateException(name + " was initialized twice");
    }
    part = made;
    return made;
  }

  public T get() {
    T made = part;
    if (made == null) {
      throw new IllegalStateException(name + " was used before it was initialized");
    }
    return made;
  }

  /// Runs the action if the value has been set.
  void ifThere(Consumer<T> use) {
    T now = part;
    if (now != null) {
      use.accept(now);
    }
  }
}
