package io.coxswain.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorSettingsTest {
  /// `logback.xml` would find no appender for it, and the operator be silent.
  @ParameterizedTest
  @ValueSource(strings = {"", "JSON", "logfmt"})
  void anUnknownLogFormatIsRefused(String format) {
    assertThatThrownBy(() -> OperatorSettings.from(Map.of("COXSWAIN_LOG_FORMAT", format)))
        .hasMessage("COXSWAIN_LOG_FORMAT is '%s', but must be text or json", format);
  }

  @Test
  void anUnknownSourceOfUserIdsIsRefused() {
    assertThatThrownBy(() -> OperatorSettings.from(Map.of("COXSWAIN_USER_IDS", "random")))
        .hasMessage("COXSWAIN_USER_IDS is 'random', but must be auto, fixed or platform");
  }
}
