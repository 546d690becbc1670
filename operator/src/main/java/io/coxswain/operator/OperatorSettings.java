package io.coxswain.operator;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.controller.PlatformProbe;
import io.coxswain.operator.controller.RbacPermissions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/// The operator's settings, read from environment variables.
///
/// @param watchNamespaces the namespaces to watch; empty means all
/// @param lease the leader election Lease; empty disables leader election
/// @param identity this replica's holder identity in the Lease
/// @param healthPort the port for /healthz, /readyz and /metrics; 0 picks a free port
/// @param userIds whether the operator or the platform chooses the UID and fsGroup of pods
/// @param plan the planner settings, which apply to all clusters
record OperatorSettings(
    Set<String> watchNamespaces,
    Optional<RbacPermissions.Lease> lease,
    String identity,
    int healthPort,
    PlatformProbe.UserIds userIds,
    PlanSettings plan) {
  static final String WATCH_NAMESPACES = "COXSWAIN_WATCH_NAMESPACES";
  static final String STORE_IMAGE = "COXSWAIN_STORE_IMAGE";
  static final String STORE_VERSION = "COXSWAIN_STORE_VERSION";
  static final String STORE_PULL_SECRETS = "COXSWAIN_STORE_PULL_SECRETS";
  static final String USER_IDS = "COXSWAIN_USER_IDS";
  static final String HEALTH_PORT = "COXSWAIN_HEALTH_PORT";
  static final String JOIN_DEADLINE_SECONDS = "COXSWAIN_JOIN_DEADLINE_SECONDS";

  /// Selects text or JSON logs. `logback.xml` also reads this variable.
  static final String LOG_FORMAT = "COXSWAIN_LOG_FORMAT";

  /// Names the leader election Lease. Of the operators that share a Lease, only one is active.
  static final String LEASE_NAME = "COXSWAIN_LEASE_NAME";

  static final String POD_NAMESPACE = "POD_NAMESPACE";
  static final String POD_NAME = "POD_NAME";

  private static final String TEXT = "text";
  private static final Set<String> LOG_FORMATS = Set.of(TEXT, "json");
  private static final String OWN_NAME = "coxswain-operator";
  private static final String DEFAULT_STORE_IMAGE = "coxswain/store-node";
  private static final int DEFAULT_HEALTH_PORT = 8080;
  private static final int PORT_MAX = 65_535;
  private static final int DEADLINE_SECONDS_MAX = 86_400;

  static OperatorSettings from(Map<String, String> environment) {
    Reader reader = new Reader(environment);
    String logFormat = environment.getOrDefault(LOG_FORMAT, TEXT);
    if (!LOG_FORMATS.contains(logFormat)) {
      throw new IllegalArgumentException(
          "%s is '%s', but must be text or json".formatted(LOG_FORMAT, logFormat));
    }
    String lease = reader.readString(LEASE_NAME).orElse(OWN_NAME);

    return new OperatorSettings(
        Set.copyOf(reader.readList(WATCH_NAMESPACES)),
        reader
            .readString(POD_NAMESPACE)
            .map(namespace -> new RbacPermissions.Lease(namespace, lease)),
        reader.readString(POD_NAME).orElse(OWN_NAME),
        (int) reader.readLong(HEALTH_PORT, DEFAULT_HEALTH_PORT, 0, PORT_MAX),
        parseUserIds(reader.readString(USER_IDS).orElse("auto")),
        new PlanSettings(
            reader.readString(STORE_IMAGE).orElse(DEFAULT_STORE_IMAGE),
            reader.readString(STORE_VERSION).orElseGet(OperatorSettings::ownVersion),
            reader.readList(STORE_PULL_SECRETS),
            Duration.ofSeconds(
                reader.readLong(
                    JOIN_DEADLINE_SECONDS,
                    PlanSettings.JOIN_DEADLINE.toSeconds(),
                    1,
                    DEADLINE_SECONDS_MAX)),
            PlanSettings.REPLACEMENT_PAUSE,
            reader.readString(POD_NAMESPACE)));
  }

  private static PlatformProbe.UserIds parseUserIds(String text) {
    return switch (text) {
      case "auto" -> PlatformProbe.UserIds.AUTO;
      case "fixed" -> PlatformProbe.UserIds.FIXED;
      case "platform" -> PlatformProbe.UserIds.PLATFORM;
      default ->
          throw new IllegalArgumentException(
              "%s is '%s', but must be auto, fixed or platform".formatted(USER_IDS, text));
    };
  }

  /// The version this operator was built as.
  static String ownVersion() {
    Properties properties = new Properties();
    try (InputStream stream = OperatorSettings.class.getResourceAsStream("operator.properties")) {
      if (stream != null) {
        properties.load(stream);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version", "unknown");
  }

  private record Reader(Map<String, String> environment) {
    Optional<String> readString(String variable) {
      return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isBlank());
    }

    /// Parses a comma-separated list and drops duplicates.
    List<String> readList(String variable) {
      return Arrays.stream(readString(variable).orElse("").split(",", -1))
          .map(String::strip)
          .filter(word -> !word.isEmpty())
          .distinct()
          .toList();
    }

    long readLong(String variable, long defaultValue, long min, long max) {
      Optional<String> text = readString(variable);
      if (text.isEmpty()) {
        return defaultValue;
      }
      try {
        long value = Long.parseLong(text.get().strip());
        if (value >= min && value <= max) {
          return value;
        }
      } catch (NumberFormatException notANumber) {
        // The exception below reports this case too.
      }
      throw new IllegalArgumentException(
          "%s is '%s', but must be a whole number from %d to %d"
              .formatted(variable, text.get(), min, max));
    }
  }
}
