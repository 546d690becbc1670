package io.coxswain.server.base.config;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The value of `--feature-gates`: `Name=true,Name=false`. Gates that change nothing here are accepted.
record FeatureGates(Map<FeatureGate, Boolean> values) {
  FeatureGates {
    values = Map.copyOf(values);
  }

  /// @param warnings receives a warning for each ignored gate
  /// @throws ConfigRefused if a gate is unknown, or is neither true nor false
  static FeatureGates parse(String text, List<String> warnings) {
    Map<FeatureGate, Boolean> values = new EnumMap<>(FeatureGate.class);
    for (String setting : text.split(",", -1)) {
      if (setting.isBlank()) {
        continue;
      }
      int equals = setting.indexOf('=');
      String name = setting.substring(0, Math.max(0, equals)).strip();
      Optional<Boolean> value = GoText.parseBoolean(setting.substring(equals + 1).strip());
      if (value.isEmpty()) {
        throw new ConfigRefused(
            "%s must be a list of Name=true or Name=false, was \"%s\"."
                .formatted(Flag.FEATURE_GATES.option(), text));
      }
      FeatureGate gate =
          FeatureGate.findByName(name)
              .orElseThrow(() -> new ConfigRefused("unrecognized feature gate: " + name));
      if (!gate.isSupported()) {
        warnings.add("the feature gate %s is accepted and ignored".formatted(name));
      }
      values.put(gate, value.get());
    }
    return new FeatureGates(values);
  }

  /// The gate's own setting, or else that of `AllAlpha` or `AllBeta` for its stage.
  boolean isOn(FeatureGate gate) {
    FeatureGate all =
        gate.stage() == FeatureGate.Stage.ALPHA ? FeatureGate.ALL_ALPHA : FeatureGate.ALL_BETA;
    return values.getOrDefault(gate, values.getOrDefault(all, false));
  }
}
