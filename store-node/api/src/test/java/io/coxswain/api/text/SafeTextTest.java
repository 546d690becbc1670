package io.coxswain.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class SafeTextTest {
  private static final String EMOJI = Character.toString(0x1f600);

  @Test
  void ordinaryTextIsUnchanged() {
    String text = "Zürich/\"a\" \\ " + EMOJI;
    assertThat(SafeText.line(text, text.length())).isEqualTo(text);
    assertThat(SafeText.key(ByteString.copyFromUtf8(text))).isEqualTo(text);
  }

  @Test
  void invisibleCharactersAreEscaped() {
    for (int point : new int[] {0, '\r', 0x1b, 0x7f, 0x9b, 0x2028, 0x202e, 0xd800}) {
      String escaped = "\\u%04x".formatted(point);
      assertThat(SafeText.line(Character.toString(point), 10)).isEqualTo(escaped);
      assertThat(SafeText.document(Character.toString(point))).isEqualTo(escaped);
    }
  }

  @Test
  void onlyADocumentKeepsItsLines() {
    assertThat(SafeText.line("a\nb", 10)).isEqualTo("a\\nb");
    assertThat(SafeText.document("a\n\tb")).isEqualTo("a\n\tb");
  }

  @Test
  void theLimitIncludesEscapesAndSplitsNoCharacter() {
    assertThat(SafeText.line("\033".repeat(20), 20)).hasSize(20).endsWith("...");
    assertThat(SafeText.line(EMOJI.repeat(9), 6)).isEqualTo(EMOJI + "...");
  }

  @Test
  void aBinaryKeyShowsItsBytes() {
    assertThat(SafeText.key(ByteString.fromHex("61ff1b"))).isEqualTo("a\\377\\033");
    assertThat(SafeText.key(ByteString.copyFrom(new byte[5000]))).hasSize(1024);
  }
}
