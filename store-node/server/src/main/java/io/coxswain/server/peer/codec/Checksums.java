package io.coxswain.server.peer.codec;

import com.google.protobuf.MessageLite;
import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.ForwardReply;
import io.coxswain.api.peer.ForwardRequest;
import io.coxswain.api.peer.SnapshotHead;
import io.grpc.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/// CRC-32C from one member's memory to the other's, whatever cards, switches and proxies do between them. A message without one passes: earlier
/// versions send none.
public final class Checksums {
  /// Ends the stream or call: what follows on it can't be trusted either.
  public static final Status DAMAGED =
      Status.DATA_LOSS.withDescription("received a message with a wrong checksum");

  private Checksums() {}

  /// For an envelope whose checksum is not its last field. [EnvelopeCodec] checks the others.
  public static boolean isIntact(Envelope message) {
    return !message.hasCrc32C()
        || message.getCrc32C() == of(message.toBuilder().clearCrc32C().build());
  }

  public static ForwardRequest sealed(ForwardRequest.Builder message) {
    return message.setCrc32C(of(message.build())).build();
  }

  public static boolean isIntact(ForwardRequest message) {
    return !message.hasCrc32C()
        || message.getCrc32C() == of(message.toBuilder().clearCrc32C().build());
  }

  public static ForwardReply sealed(ForwardReply.Builder message) {
    return message.setCrc32C(of(message.build())).build();
  }

  public static boolean isIntact(ForwardReply message) {
    return !message.hasCrc32C()
        || message.getCrc32C() == of(message.toBuilder().clearCrc32C().build());
  }

  public static SnapshotHead sealed(SnapshotHead.Builder message) {
    return message.setCrc32C(of(message.build())).build();
  }

  public static boolean isIntact(SnapshotHead message) {
    return !message.hasCrc32C()
        || message.getCrc32C() == of(message.toBuilder().clearCrc32C().build());
  }

  /// Fields are written in the order of their numbers, and unknown ones last: so versions agree as long as new fields get higher numbers.
  private static int of(MessageLite message) {
    CRC32C checksum = new CRC32C();
    try {
      message.writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return (int) checksum.getValue();
  }
}
