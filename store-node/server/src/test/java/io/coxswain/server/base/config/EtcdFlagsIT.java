package io.coxswain.server.base.config;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Parses every flag in `etcd --help` as a flag, a variable and a YAML key.
/// `testing/trials/swap-older-directories` repeats this with etcd 3.5 and 3.6.
class EtcdFlagsIT {
  /// The settings without which others have no effect.
  private static final Map<String, String> BASE =
      Map.of(
          "listen-client-urls", "https://127.0.0.1:1",
          "advertise-client-urls", "https://127.0.0.1:1",
          "listen-peer-urls", "https://127.0.0.1:2",
          "auto-compaction-retention", "1",
          "log-outputs", "log",
          "enable-log-rotation", "true");

  private static final Map<String, String> SAMPLES =
      Map.ofEntries(
          entry("election-timeout", "2000"),
          entry("initial-cluster", "default=https://a:1"),
          entry("initial-cluster-state", "existing"),
          entry("discovery-endpoints", "other:1"),
          entry("auto-compaction-mode", "revision"),
          entry("auto-compaction-retention", "5m"),
          entry("feature-gates", "LeaseCheckpoint=true"),
          entry("tls-min-version", "TLS1.3"),
          entry("tls-max-version", "TLS1.2"),
          entry("cipher-suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"),
          entry("auth-token", "jwt,sign-method=HS256,priv-key=k"),
          entry("metrics", "extensive"),
          entry("pre-vote", "false"),
          entry("log-level", "warn"),
          entry("log-format", "console"),
          entry("enable-log-rotation", "false"),
          entry("log-rotation-config-json", "{\"maxsize\": 1}"));

  static List<String> flagsOfEtcd() throws Exception {
    String help = Programs.output(RealEtcd.program().toString(), "--help");
    List<String> keys =
        Pattern.compile("(?m)^  --([a-z0-9-]+)")
            .matcher(help)
            .results()
            .map(flag -> flag.group(1))
            .toList();
    assertThat(keys).hasSizeGreaterThan(95);
    return keys;
  }

  @ParameterizedTest
  @MethodSource("flagsOfEtcd")
  void hasTheSameEffectInEveryFormOrCausesAWarning(String key) {
    Map<String, String> settings = prerequisitesOf(key);
    // An https URL needs either a certificate or auto-TLS.
    NodeConfig without = asFlags(key.endsWith("auto-tls") ? prerequisitesOf("name") : settings);
    settings.put(key, sampleOf(key));
    NodeConfig expected = asFlags(settings);
    boolean implemented = flagOf(key).isPresent();

    if (implemented) {
      assertThat(expected)
          .usingRecursiveComparison()
          .ignoringFields("warnings")
          .isNotEqualTo(without);
    }
    for (NodeConfig config : List.of(expected, asVariables(settings), asFile(settings))) {
      assertThat(config).usingRecursiveComparison().ignoringFields("warnings").isEqualTo(expected);
      assertThat(config.warnings()).noneMatch(line -> line.contains("not known"));
      if (!implemented) {
        assertThat(config.warnings()).anyMatch(line -> line.startsWith("--" + key + " "));
      }
    }
  }

  private static Optional<Flag> flagOf(String key) {
    return Flag.byKey(ExperimentalFlags.withoutPrefix(key));
  }

  private static Map<String, String> prerequisitesOf(String key) {
    Map<String, String> settings = new TreeMap<>(BASE);
    if (key.endsWith("auto-tls") || key.startsWith("self-signed")) {
      settings.putAll(Map.of("auto-tls", "true", "peer-auto-tls", "true"));
    } else {
      for (String prefix : List.of("", "client-", "peer-", "peer-client-")) {
        settings.putAll(Map.of(prefix + "cert-file", "c", prefix + "key-file", "k"));
      }
    }
    if (key.startsWith("discovery-srv")) {
      settings.put("discovery-srv", "example.org");
    } else if (key.startsWith("discovery-")) {
      settings.putAll(Map.of("discovery-endpoints", "service:1", "discovery-token", "t"));
    }
    if (key.matches("discovery-(cert|key)")) {
      settings.putAll(Map.of("discovery-cert", "c", "discovery-key", "k"));
    }
    return settings;
  }

  /// A valid value that is not the default.
  private static String sampleOf(String key) {
    String byKind =
        flagOf(key)
            .map(flag ->
                switch (flag.kind()) {
                  case TEXT -> "sample";
                  case BOOLEAN -> String.valueOf(flag.defaultValue().equals("false"));
                  case NUMBER -> "17";
                  case DURATION -> "17s";
                  case URLS -> "https://127.0.0.1:17";
                })
            .orElse("true");
    return SAMPLES.getOrDefault(key, byKind);
  }

  private static NodeConfig asFlags(Map<String, String> settings) {
    return Configs.flags(
        settings.entrySet().stream().map(pair -> "--" + pair).toArray(String[]::new));
  }

  private static NodeConfig asVariables(Map<String, String> settings) {
    Map<String, String> variables = new TreeMap<>();
    settings.forEach((key, value) ->
        variables.put("ETCD_" + key.toUpperCase(Locale.ROOT).replace('-', '_'), value));
    return NodeConfig.read(List.of(), variables, Configs.NO_FILES);
  }

  /// Writes the file as etcd needs it, with TLS sections and with durations in nanoseconds.
  private static NodeConfig asFile(Map<String, String> settings) {
    StringBuilder top = new StringBuilder();
    StringBuilder clients = new StringBuilder("client-transport-security:\n");
    StringBuilder peers = new StringBuilder("peer-transport-security:\n");
    settings.forEach((key, value) -> {
      String text = value.matches("\\w+") ? value.replace("17s", "17000000000") : "'" + value + "'";
      if (key.matches(".*((cert|key|ca)-file|cert-auth|auto-tls|allowed-.*)")) {
        String inner = key.replaceFirst("^(.*cert-(?=allowed)|peer-)", "");
        (key.startsWith("peer-") ? peers : clients).append("  %s: %s\n".formatted(inner, text));
      } else {
        top.append("%s: %s\n".formatted(key, text));
      }
    });
    return Configs.file(top.append(clients).append(peers).toString());
  }
}
