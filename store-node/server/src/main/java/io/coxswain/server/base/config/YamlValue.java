package io.coxswain.server.base.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// A value in a YAML file, as it is written there.
sealed interface YamlValue {

  /// Whether the value is null, empty or `false`, or contains only such values, like the TLS
  /// sections in etcd's sample configuration file.
  boolean isEmpty();

  /// The value in flag syntax, with list items separated by commas.
  String text();

  /// @param text empty for YAML's null
  /// @param plain whether the scalar is unquoted
  record Scalar(String text, boolean plain) implements YamlValue {
    /// The additional boolean spellings of YAML 1.1, which etcd's parser follows.
    private static final Map<String, String> BOOLEANS =
        Map.of(
            "y", "true", "yes", "true", "on", "true", "n", "false", "no", "false", "off", "false");

    boolean isNull() {
      return plain && text.isEmpty();
    }

    @Override
    public boolean isEmpty() {
      return text.isEmpty() || booleanText().equals("false");
    }

    /// The text in lower case, with YAML's boolean spellings normalized to `true` or `false`.
    String booleanText() {
      String word = text.toLowerCase(Locale.ROOT);
      return BOOLEANS.getOrDefault(word, word);
    }
  }

  record Sequence(List<YamlValue> items) implements YamlValue {
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public boolean isEmpty() {
      return items.stream().allMatch(YamlValue::isEmpty);
    }

    @Override
    public String text() {
      return items.stream().map(YamlValue::text).collect(Collectors.joining(","));
    }
  }

  record Section(Map<String, YamlValue> values) implements YamlValue {
    static final Section EMPTY = new Section(Map.of());

    public Section {
      values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    @Override
    public boolean isEmpty() {
      return values.values().stream().allMatch(YamlValue::isEmpty);
    }

    @Override
    public String text() {
      return values.entrySet().stream()
          .map(entry -> entry.getKey() + ": " + entry.getValue().text())
          .collect(Collectors.joining(", ", "{", "}"));
    }
  }
}
