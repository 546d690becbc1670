package io.coxswain.tools.archive;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Instant;

/// Converts between `Instant` and protobuf's `Timestamp`.
public final class Times {
  private Times() {}

  public static Timestamp stamp(Instant time) {
    return Timestamps.fromMillis(time.toEpochMilli());
  }

  public static Instant instant(Timestamp stamp) {
    return Instant.ofEpochMilli(Timestamps.toMillis(stamp));
  }
}
