package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.FreePorts;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.base.tls.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ordinary mistakes with the file flags that are not for TLS. `@` stands for the test's directory.
class FileFlagsIT {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --data-dir=@/empty                                    | a file is in the way: @/empty
          --wal-dir=@/empty/wal                                 | @/empty/wal: Not a directory
          --log-outputs=@                                       | @ (Is a directory)
          --auth-token=jwt,sign-method=HS256,priv-key=@/empty   | @/empty is empty
          --auth-token=jwt,sign-method=RS256,priv-key=@/ec.key  | @/ec.key holds an EC key
          --auth-token=jwt,sign-method=ES256,pub-key=@/missing  | there is no file @/missing
          """)
  void theErrorNamesTheFlagThePathAndTheCause(String flag, String cause) throws Exception {
    Files.createFile(directory.resolve("empty"));
    Files.writeString(directory.resolve("ec.key"), TestCertificate.leaf("a").selfSigned().keyPem());
    String peer = FreePorts.url();
    String client = FreePorts.url();
    List<String> flags =
        List.of(
            "--data-dir=" + directory.resolve("data"),
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--listen-client-urls=" + client,
            "--advertise-client-urls=" + client,
            flag.replace("@", directory.toString()));
    try (StoreProcess member = new StoreProcess("a", directory.resolve("log"), flags)) {
      member.start();
      member.expectExit();

      assertThat(member.awaitExit()).isEqualTo(1);
      assertThat(member.log().lines().toList().getLast())
          .contains(flag.substring(0, flag.indexOf('=')), cause.replace("@", directory.toString()))
          .doesNotContain("Exception");
    }
  }
}
