package io.coxswain.server.base.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The page of flags is made from the tables: `./mvnw -pl store-node/server -am test -Dcoxswain.rewrite=true`.
class FlagPageTest {
  private static final Path PAGE = Path.of("../../docs/flags.md");

  @Test
  void thePageListsEveryFlag() throws IOException {
    String page = page();
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("rewrite with -Dcoxswain.rewrite=true").hasContent(page);
  }

  private static String served() {
    return Stream.of(Flag.values())
        .map(flag ->
            "| `%s` | `%s` | %s | %s |"
                .formatted(
                    flag.option(),
                    flag.variable(),
                    flag.defaultValue().isEmpty() ? "" : "`" + flag.defaultValue() + "`",
                    flag.help()))
        .collect(Collectors.joining("\n"));
  }

  private static String unserved() {
    Map<String, String> byReason = new LinkedHashMap<>();
    for (String key : UnsupportedFlags.keys()) {
      UnsupportedFlags.find(key)
          .ifPresent(flag -> byReason.merge(flag.why(), "`--" + key + "`", (a, b) -> a + ", " + b));
    }
    return byReason.entrySet().stream()
        .map(row -> "| %s | %s |".formatted(row.getValue(), row.getKey()))
        .collect(Collectors.joining("\n"));
  }

  private static String gates(boolean served) {
    return Stream.of(FeatureGate.values())
        .filter(gate -> gate.isSupported() == served)
        .map(FeatureGate::gateName)
        .collect(Collectors.joining("`, `", "`", "`"));
  }

  private static String page() {
    return """
    # Flags

    This page lists every flag of etcd 3.5 to 3.7 and Coxswain's own flags. It is generated from the `config` package of `store-node/server`, and a test
    checks it against `etcd --help`.

    You can also set a flag `--x-y` with the environment variable `ETCD_X_Y`, or with the key `x-y` in the YAML file that `--config-file` names.
    A flag overrides its variable. If a configuration file is given, all other flags and variables are ignored. As in etcd, the file has the
    sections `client-transport-security` and `peer-transport-security`: `cert-file` in the second section sets `--peer-cert-file`.

    ## Implemented

    | Flag | Variable | Default | Meaning |
    |---|---|---|---|
    %s

    ## Accepted with a warning, and ignored

    An `--experimental-*` flag acts as the flag or feature gate that replaced it, and the warning names that successor. Without one, it is ignored.

    | Flag | Reason |
    |---|---|
    %s

    ## Feature gates

    Implemented: %s. Accepted with a warning, and ignored: %s.
    """
        .formatted(served(), unserved(), gates(true), gates(false));
  }
}
