package io.coxswain.server.config;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Raw values by flag, before they are parsed, and warnings for the user.
///
/// @param values only flags that were given
/// @param warnings one line each
record Settings(Map<Flag, String> values, List<String> warnings) {

  Settings {
    values = Map.copyOf(values);
    warnings = List.copyOf(warnings);
  }

  /// Whether somebody wrote a value, and not an empty one.
  boolean has(Flag flag) {
    return !values.getOrDefault(flag, "").isEmpty();
  }

  /// The value asked for, or the default.
  String get(Flag flag) {
    return has(flag) || !flag.isDefaultWhenEmpty()
        ? values.getOrDefault(flag, flag.defaultValue())
        : flag.defaultValue();
  }

  /// A list with commas; empty if there is none.
  List<String> list(Flag flag) {
    return Stream.of(get(flag).split(",", -1)).filter(item -> !item.isEmpty()).toList();
  }

  String oneOf(Flag flag, List<String> allowed) {
    String value = get(flag);
    if (!allowed.contains(value)) {
      throw notOneOf(flag, String.join(", ", allowed));
    }
    return value;
  }

  ConfigRefused notOneOf(Flag flag, String allowed) {
    return new ConfigRefused(
        "%s must be one of %s, was \"%s\".".formatted(flag.option(), allowed, get(flag)));
  }

  /// Whether a boolean is true.
  ///
  /// @throws ConfigRefused if it is none
  boolean isTrue(Flag flag) {
    String value = get(flag);
    return GoText.parseBoolean(value)
        .orElseThrow(() ->
            new ConfigRefused(
                "%s must be true or false, was \"%s\".".formatted(flag.option(), value)));
  }

  /// Puts the sources together as etcd does: a configuration file replaces everything else; a flag wins
  /// over its variable.
  ///
  /// @throws ConfigRefused if something is unknown or not served
  static Settings read(List<String> arguments, Map<String, String> environment, Machine machine) {
    Collector flags = new Collector();
    CommandLine.parse(arguments, flags);
    String file =
        flags
            .given(Flag.CONFIG_FILE)
            .filter(name -> !name.isEmpty())
            .or(() -> Optional.ofNullable(environment.get(Flag.CONFIG_FILE.variable())))
            .orElse("");
    if (!file.isEmpty()) {
      Collector fromFile = new Collector();
      fromFile.warn(
          "the configuration file %s is used; other flags and ETCD_* variables are ignored"
              .formatted(file));
      ConfigFile.parse(file, machine, fromFile);
      return fromFile.toSettings();
    }
    addEnvironment(environment, flags);
    // A file that names the first alone keeps the other's default.
    if (flags.has(Flag.LISTEN_CLIENT_URLS.key()) && !flags.has(Flag.ADVERTISE_CLIENT_URLS.key())) {
      throw new ConfigRefused(
          "--advertise-client-urls is required when --listen-client-urls is set explicitly");
    }
    return flags.toSettings();
  }

  private static void addEnvironment(Map<String, String> environment, Collector into) {
    environment.keySet().stream()
        .filter(name -> name.startsWith("ETCD_"))
        // Empty means not set, as in etcd: compose files and charts leave many so.
        .filter(name -> !environment.getOrDefault(name, "").isEmpty())
        .sorted()
        .forEach(name -> {
          String key = CommandLine.keyOfVariable(name);
          String value = environment.getOrDefault(name, "");
          if (into.has(key)) {
            into.warn("the variable %s is shadowed by --%s".formatted(name, key));
          } else if (!Collector.knows(key)) {
            // A Kubernetes Service called "etcd" puts ETCD_SERVICE_HOST and its like into every
            // pod.
            into.warn("the variable %s is not known and is ignored".formatted(name));
          } else {
            into.put(key, value, name);
          }
        });
  }

  /// Takes name and value pairs; the last of a name wins, but feature gates add up.
  static final class Collector {
    private final Map<Flag, String> values = new EnumMap<>(Flag.class);
    private final Map<String, String> unserved = new java.util.TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    /// Whether anything is known of such a name.
    static boolean knows(String key) {
      return Flag.byKey(key).isPresent() || UnsupportedFlags.find(key).isPresent();
    }

    boolean has(String key) {
      return unserved.containsKey(key) || Flag.byKey(key).map(values::containsKey).orElse(false);
    }

    Optional<String> given(Flag flag) {
      return Optional.ofNullable(values.get(flag));
    }

    void warn(String line) {
      warnings.add(line);
    }

    /// @param spelled how the person wrote the name, for messages
    void put(String key, String value, String spelled) {
      Optional<Flag> flag = Flag.byKey(key);
      if (flag.isPresent() && flag.get() == Flag.FEATURE_GATES) {
        values.merge(flag.get(), value, (before, more) -> before + "," + more);
      } else if (flag.isPresent()) {
        values.put(flag.get(), value);
      } else if (UnsupportedFlags.find(key).isPresent()) {
        unserved.put(key, value);
      } else {
        throw new ConfigRefused(unknown(key, spelled));
      }
    }

    Settings toSettings() {
      unserved.forEach(this::judge);
      return new Settings(values, warnings);
    }

    private void judge(String key, String value) {
      UnsupportedFlags.Unserved flag = UnsupportedFlags.find(key).orElseThrow();
      if (flag.harmless().contains(normal(key, value))) {
        return;
      }
      switch (flag) {
        case UnsupportedFlags.Unserved.Ignored(String why, _) ->
            warn("--%s is accepted and ignored: %s".formatted(key, why));
        case UnsupportedFlags.Unserved.Refused(String why, _) ->
            throw new ConfigRefused(
                "--%s=%s cannot be used: %s. Remove it.".formatted(key, value, why));
      }
    }

    /// Go takes many words for true and false.
    private static String normal(String key, String value) {
      return UnsupportedFlags.isBoolean(key)
          ? GoText.parseBoolean(value).map(String::valueOf).orElse(value)
          : value;
    }

    static String unknown(String key, String spelled) {
      List<String> known = new ArrayList<>();
      for (Flag flag : Flag.values()) {
        known.add(flag.key());
      }
      UnsupportedFlags.keys().forEach(known::add);
      return NearestName.of(key, known)
          .map(near -> "%s is not known; did you mean --%s?".formatted(spelled, near))
          .orElse("%s is not known; --help lists every flag.".formatted(spelled));
    }
  }
}
