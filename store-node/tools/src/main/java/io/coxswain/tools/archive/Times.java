package io.coxswain.tools.archive;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Instant;

/// Converts between `Instant` and protobuf's `Timestamp`.
public final class Times {
  private Times() {}

  public static Timestamp toTimestamp(Instant time) {
    return Timestamps.fromMillis(time.toEpochMilli());
  }

  public static Instant toInstant(Timestamp stamp) {
    return Instant.ofEpochMilli(Timestamps.toMillis(stamp));
  }
}
