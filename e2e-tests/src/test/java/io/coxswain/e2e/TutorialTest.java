package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// What the stories take for an answer that a tutorial has promised.
class TutorialTest {
  @Test
  void dotsAndWidthsMayVary() {
    assertThat(
            Tutorial.shows(List.of("NAME   AGE", "a-...  ..."), "warning\nNAME AGE\na-1      4s\n"))
        .isTrue();
    assertThat(Tutorial.shows(List.of("KEYS  NAME", "1  a"), "  KEYS  NAME\n     1  a\n")).isTrue();
  }

  @Test
  void allElseHasToBeAsShown() {
    assertThat(Tutorial.shows(List.of("OK"), "NOT OK\n")).isFalse();
    assertThat(Tutorial.shows(List.of("a", "b"), "b\na\n")).isFalse();
    assertThat(Tutorial.shows(List.of("a...c"), "a\nc\n")).isFalse();
    assertThat(Tutorial.shows(List.of("| 1 | ..."), "| 2 | 0 |\n")).isFalse();
  }
}
