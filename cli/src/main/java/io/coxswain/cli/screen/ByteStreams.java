package io.coxswain.cli.screen;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;

/// Standard input and output as bytes. Unlike `System.out`, `out` throws if a write fails.
public record ByteStreams(InputStream in, OutputStream out, boolean outIsTerminal) {
  /// Streams with no input, which discard the output.
  public static ByteStreams none() {
    return new ByteStreams(InputStream.nullInputStream(), OutputStream.nullOutputStream(), false);
  }

  /// @param interactive whether both stdin and stdout are terminals. Java cannot test stdout alone,
  ///     so the launcher script reports that in a system property.
  static ByteStreams ofProcess(boolean interactive) {
    return new ByteStreams(
        System.in,
        new FileOutputStream(FileDescriptor.out),
        interactive || Boolean.getBoolean("coxswain.outIsTerminal"));
  }
}
