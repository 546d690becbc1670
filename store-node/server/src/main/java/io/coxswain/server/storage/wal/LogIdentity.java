package io.coxswain.server.storage.wal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.etcd.Metadata;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;

/// The IDs of the member and cluster that own a WAL. They are stored in every segment's header.
///
/// @param memberId an unsigned 64-bit ID
/// @param clusterId an unsigned 64-bit ID
public record LogIdentity(long memberId, long clusterId) {
  /// Returns the data of a metadata record.
  byte[] encode() {
    return Metadata.newBuilder().setNodeID(memberId).setClusterID(clusterId).build().toByteArray();
  }

  static LogIdentity decode(byte[] data) throws InvalidProtocolBufferException {
    Metadata metadata = Metadata.parseFrom(data);
    return new LogIdentity(metadata.getNodeID(), metadata.getClusterID());
  }

  /// Reads the identity from a segment's header.
  static LogIdentity readFrom(Disk disk, String path) throws IOException {
    long offset = 0;
    try (Disk.File file = disk.open(path)) {
      SegmentInput input = new SegmentInput(file);
      while (input.readFrame(offset) instanceof FrameStep.Framed(LogRecord record)) {
        if (record.type() == RecordType.METADATA) {
          return decode(record.data().unwrap());
        }
        offset = record.end();
      }
    } catch (InvalidProtocolBufferException malformed) {
      throw LogDamage.atOffset(
          path, offset, "it does not contain the member and cluster IDs", malformed);
    }
    throw LogDamage.atOffset(
        path, offset, "the metadata record with the member and cluster IDs is missing");
  }
}
