package io.coxswain.server.base.version;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import java.util.Arrays;
import java.util.Optional;

/// The feature levels that this version supports, each with the data format that it writes.
public enum FeatureLevel {
  /// Releases 0.1 and 0.2, which record neither a level nor a format.
  ONE(1, 2),
  /// Release 0.3, which adds the stored feature level and the cluster's incarnation ID.
  TWO(2, 3),
  /// Release 0.4, in which a quorum recovery starts a new incarnation. A primary or standby also
  /// stores why it was fenced, and whether it has diverged.
  THREE(3, 4),
  /// Release 0.5. Decision 052 lists the entries and fields that it adds.
  FOUR(4, 5),
  /// Release 0.6. Decision 052 lists the entries and fields that it adds.
  FIVE(5, 6);

  public static final FeatureLevel LOWEST = ONE;
  public static final FeatureLevel HIGHEST = FIVE;

  /// The highest level of the previous release. A peer that does not support it is too old to run
  /// beside this version, whatever the cluster's level is.
  public static final FeatureLevel OF_PREVIOUS_RELEASE = FOUR;

  private final int number;
  private final int format;

  FeatureLevel(int number, int format) {
    this.number = number;
    this.format = format;
  }

  public int number() {
    return number;
  }

  /// The format of data directories, snapshots and backups at this level.
  public int format() {
    return format;
  }

  public boolean isBelow(FeatureLevel other) {
    return number < other.number;
  }

  /// Converts the value of an unsigned protobuf field to a level number. 0 means the lowest level,
  /// because data of releases without feature levels leaves the field unset.
  public static long decodeNumber(int encodedLevel) {
    return Math.max(Integer.toUnsignedLong(encodedLevel), LOWEST.number);
  }

  /// Decodes a feature level from a protobuf field. Returns empty if this version does not support
  /// the level.
  public static Optional<FeatureLevel> findSupported(int encodedLevel) {
    return Arrays.stream(values())
        .filter(level -> level.number == decodeNumber(encodedLevel))
        .findFirst();
  }

  /// Decodes a feature level from a protobuf field in stored data.
  ///
  /// @param source names the data in the error message
  /// @throws StoreFault `FORMAT_TOO_NEW` if this version does not support the level
  public static FeatureLevel requireSupported(int encodedLevel, String source) {
    return findSupported(encodedLevel)
        .orElseThrow(() ->
            formatTooNewFault(
                source,
                "it has feature level %d, and this version supports at most %d"
                    .formatted(decodeNumber(encodedLevel), HIGHEST.number)));
  }

  /// Returns the lowest feature level that can read a data format.
  ///
  /// @param source names the data in the error message
  /// @throws StoreFault `FORMAT_TOO_NEW` if this version cannot read the format
  public static FeatureLevel requireFormat(int format, String source) {
    return Arrays.stream(values())
        .filter(level -> level.format >= format)
        .findFirst()
        .orElseThrow(() ->
            formatTooNewFault(
                source,
                "it has data format %d, and this version reads at most format %d"
                    .formatted(format, HIGHEST.format)));
  }

  private static StoreFault formatTooNewFault(String source, String reason) {
    return new StoreFault(
        FaultCode.FORMAT_TOO_NEW,
        source + " needs a newer version of Coxswain",
        reason,
        "The data is intact; do not delete it. Run the version that wrote it, or a later one.");
  }
}
