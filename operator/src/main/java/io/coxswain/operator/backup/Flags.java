package io.coxswain.operator.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds a command line. Null and empty values are omitted, so that the command's defaults apply.
public final class Flags {
  private final List<String> flags = new ArrayList<>();

  public Flags(String... arguments) {
    flags.addAll(List.of(arguments));
  }

  @CanIgnoreReturnValue
  public Flags add(String name, @Nullable Object value) {
    if (value != null && !value.toString().isEmpty()) {
      flags.add("--%s=%s".formatted(name, value));
    }
    return this;
  }

  @CanIgnoreReturnValue
  public Flags addAll(List<String> more) {
    flags.addAll(more);
    return this;
  }

  public List<String> list() {
    return List.copyOf(flags);
  }
}
