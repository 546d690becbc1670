package io.coxswain.operator.view;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/// Kubernetes quantities, such as `0.5`, `100m`, `1.5Gi` or `1e3`.
public final class Quantities {
  /// The syntax of a valid quantity. It is checked before parsing, because fabric8's `Quantity`
  /// accepts text that the API server rejects, and fails only later.
  private static final Pattern FORM =
      Pattern.compile(
          "[+-]?([0-9]{1,30}(\\.[0-9]{0,30})?|\\.[0-9]{1,30})([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,2})?");

  private Quantities() {}

  /// Parses a quantity into base units, such as bytes or cores. Empty if the text is invalid.
  public static Optional<BigDecimal> parseAmount(String text) {
    return FORM.matcher(text).matches()
        ? Optional.of(new Quantity(text).getNumericalAmount())
        : Optional.empty();
  }
}
