package io.coxswain.server.node;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A set-once reference that breaks circular dependencies between a member's components. It is set
/// during startup. Thread-safe.
public final class SetOnce<T> {
  private final String name;
  private volatile @Nullable T value;

  /// @param name identifies the value in error messages
  public SetOnce(String name) {
    this.name = name;
  }

  /// Sets the value and returns it.
  public T set(T instance) {
    if (value != null) {
      throw new IllegalStateException(name + " was initialized twice");
    }
    value = instance;
    return instance;
  }

  public T get() {
    T instance = value;
    if (instance == null) {
      throw new IllegalStateException(name + " was used before it was initialized");
    }
    return instance;
  }

  /// Runs the action if the value has been set.
  void ifPresent(Consumer<T> action) {
    T now = value;
    if (now != null) {
      action.accept(now);
    }
  }

  /// Returns the value, or empty if it is not set yet.
  Optional<T> find() {
    return Optional.ofNullable(value);
  }
}
