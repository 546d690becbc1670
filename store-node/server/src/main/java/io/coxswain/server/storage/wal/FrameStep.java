package io.coxswain.server.storage.wal;

/// Result of reading one frame of a segment.
sealed interface FrameStep {
  /// A whole frame that holds a record; its checksum is not checked yet.
  record Framed(LogRecord record) implements FrameStep {}

  /// There is no frame: the length field is zero, or the file ends.
  record Nothing() implements FrameStep {}

  /// A frame that extends past the end of the file or does not contain a valid record.
  record Broken(String reason) implements FrameStep {}
}
