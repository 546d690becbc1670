package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Evaluates the CEL rules that only match a string, or each item of a list, against a regular expression. The CRDs use them instead of
/// `pattern` where the message should give an example.
final class PatternRules {
  private static final Pattern RULE =
      Pattern.compile("self(?:\\.all\\(item, item)?\\.matches\\(r?'(?<expression>[^']*)'\\)\\)?");

  private PatternRules() {}

  /// The message of the first regular-expression rule that the value violates.
  static Optional<String> firstViolation(JSONSchemaProps schema, JsonNode value) {
    return schema.getXKubernetesValidations().stream()
        .filter(rule -> isViolated(rule, value))
        .map(ValidationRule::getMessage)
        .findFirst();
  }

  private static boolean isViolated(ValidationRule rule, JsonNode value) {
    Matcher parts = RULE.matcher(rule.getRule());
    return parts.matches()
        && (value.isArray() ? value.valueStream() : Stream.of(value))
            .anyMatch(item -> !item.asText().matches(parts.group("expression")));
  }
}
