package io.coxswain.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.sim.Mutations;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.Seeds;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The short form of `testing/bin/fuzz`: the same inputs in every build.
@Timeout(300)
class FuzzIT {

  @ParameterizedTest
  @EnumSource
  void everyInputIsTakenOrRefusedInWords(Targets name, @TempDir Path directory) throws Exception {
    try (FuzzTarget target = name.open(directory)) {
      List<byte[]> examples = target.examples();
      assertThat(examples).isNotEmpty();
      for (byte[] example : examples) {
        take(target, example, "an example");
      }
      for (long seed : Seeds.asked(Seeds.EXHAUSTIVE ? name.inputs : name.inputs / 4).toArray()) {
        byte[] input = new Mutations(new SeededRandomness(seed), examples).next();
        take(target, input, "-Dcoxswain.seed=" + seed);
      }
    }
  }

  /// Inputs that once broke a promise.
  @ParameterizedTest
  @CsvSource({
    "SNAPSHOT,HAAcABQU",
    "CALLS,"
        + "ZXRjZHNlcnZlcnBiLkNsdXN0ZXIvTWVtYmVyQWRkCgoSaHR0cDovLzEyNy4wLjAuMTpwOi8vMTI3LjAuMC4xOjEQAQ=="
  })
  void whatWasFoundStaysMended(Targets name, String base64, @TempDir Path directory)
      throws Exception {
    try (FuzzTarget target = name.open(directory)) {
      take(target, Base64.getDecoder().decode(base64), "found before");
    }
  }

  private static void take(FuzzTarget target, byte[] input, String origin) {
    try {
      target.take(input);
    } catch (Exception | AssertionError | StackOverflowError broken) {
      throw new AssertionError(
          "%s, in base64 %s:%n%s"
              .formatted(
                  origin, Base64.getEncoder().encodeToString(input), new String(input, UTF_8)),
          broken);
    }
  }
}
