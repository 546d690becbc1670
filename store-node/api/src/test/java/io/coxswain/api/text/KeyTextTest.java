package io.coxswain.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "app/größe",
        "a\\x20b\\x0a\\x1b[2J\\x7f",
        "\\xff\\x00a",
        "\\x5cx41",
        "\\xe2\\x80\\xae\\xc2\\x9b"
      })
  void aPrintedKeyIsAValidArgument(String printed) {
    assertThat(KeyText.formatName(KeyText.parse(printed))).isEqualTo(printed);
  }

  @Test
  void aLongKeyIsTruncated() {
    assertThat(KeyText.formatName(KeyText.parse("k".repeat(5000))))
        .isEqualTo("k".repeat(1024) + "...(5000-bytes)");
  }
}
