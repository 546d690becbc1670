package io.coxswain.server.base.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The value of `--log-rotation-config-json`, with etcd's names and defaults.
///
/// @param fileBytes the size at which a file is rotated
/// @param days how long rotated files are kept; 0 means no limit
/// @param backups caps the total size of rotated files at this many full files; 0 means no limit
/// @param localTime whether the date in a file name is in local time instead of UTC
public record LogRotation(
    long fileBytes, int days, int backups, boolean localTime, boolean compress) {
  private static final int MEBIBYTES_DEFAULT = 100;

  /// Returns empty unless `--enable-log-rotation` is set.
  ///
  /// @throws ConfigRefused if the JSON is invalid, or `outputs` does not contain exactly one file
  static Optional<LogRotation> read(Settings settings, List<String> outputs) {
    if (!settings.isTrue(Flag.ENABLE_LOG_ROTATION)) {
      return Optional.empty();
    }
    if (outputs.stream().filter(NodeConfig.Logging::isFile).count() != 1) {
      throw new ConfigRefused("--enable-log-rotation needs exactly one file in --log-outputs.");
    }
    if (outputs.stream().anyMatch(output -> output.matches(".*[%(){}].*"))) {
      throw new ConfigRefused("The path of a rotated log file must not contain any of %(){}.");
    }
    try {
      return Optional.of(parse(settings.get(Flag.LOG_ROTATION_CONFIG_JSON)));
    } catch (IllegalArgumentException wrong) {
      throw new ConfigRefused(
          "--log-rotation-config-json must look like {\"maxsize\": 100, \"compress\": true}: "
              + wrong.getMessage());
    }
  }

  private static LogRotation parse(String json) {
    if (!(YamlText.parse(json) instanceof YamlValue.Section section)) {
      throw new IllegalArgumentException("it is not a JSON object");
    }
    Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    section.values().forEach((name, value) -> values.put(name, value.text()));
    long mebibytes = parseNumber(values, "maxsize");
    return new LogRotation(
        (mebibytes == 0 ? MEBIBYTES_DEFAULT : mebibytes) << 20,
        parseNumber(values, "maxage"),
        parseNumber(values, "maxbackups"),
        isTrue(values, "localtime"),
        isTrue(values, "compress"));
  }

  private static int parseNumber(Map<String, String> values, String name) {
    String text = values.getOrDefault(name, "0");
    if (!text.matches("[0-9]{1,6}")) {
      throw new IllegalArgumentException(name + " is not a number from 0 to 999999");
    }
    return Integer.parseInt(text);
  }

  private static boolean isTrue(Map<String, String> values, String name) {
    return GoText.parseBoolean(values.getOrDefault(name, "false"))
        .orElseThrow(() -> new IllegalArgumentException(name + " is neither true nor false"));
  }
}
