package io.coxswain.cli.etcd.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads durations as etcd and etcdctl write them, such as `1m2.5s` or `300ms`.
public final class GoDuration {
  private static final Pattern PART =
      Pattern.compile("\\G(\\d{1,12}(?:\\.\\d+)?)(h|ms|m|s|[µμu]s|ns)");

  private GoDuration() {}

  /// Returns 0 if the text is not a duration.
  public static double seconds(String text) {
    double seconds = 0;
    for (Matcher part = PART.matcher(text); part.find(); ) {
      double unit =
          switch (part.group(2)) {
            case "h" -> 3600;
            case "m" -> 60;
            case "s" -> 1;
            case "ms" -> 1e-3;
            case "ns" -> 1e-9;
            default -> 1e-6;
          };
      seconds += Double.parseDouble(part.group(1)) * unit;
    }
    return seconds;
  }
}
