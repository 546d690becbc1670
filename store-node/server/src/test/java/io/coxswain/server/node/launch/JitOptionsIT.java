package io.coxswain.server.node.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A member's JVM options avoid a bug of C2 that zeroes copies of arrays (decision 063).
@Timeout(120)
class JitOptionsIT {
  @Test
  void compiledCodeCopiesAClonedArrayCorrectly() throws Exception {
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@src/main/dist/conf/java.options",
                // With these, the bug shows in every run instead of depending on the order of
                // compilations.
                "-Xbatch",
                "-XX:-TieredCompilation",
                "-XX:MaxInlineLevel=30",
                "-XX:FreqInlineSize=500",
                "-XX:InlineSmallCode=20000",
                "-cp",
                System.getProperty("java.class.path"),
                HotArrayCopies.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(java.getInputStream().readAllBytes(), UTF_8);

    assertThat(java.waitFor()).as(output).isZero();
    assertThat(output.lines()).contains("0 of 400000 copies were wrong");
  }
}
