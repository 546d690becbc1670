package io.coxswain.server.cluster.peer.transfer;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The first bytes of a snapshot file, which a resumed transfer does not send again.
///
/// @param crc the running CRC of those bytes. A transfer updates it, so a prefix can be used only
///     once.
record FilePrefix(long bytes, ByteString sha256, CRC32C crc) {

  static FilePrefix none() {
    return new FilePrefix(0, ByteString.EMPTY, new CRC32C());
  }

  static FilePrefix read(Disk.File file, long bytes) throws IOException {
    Hasher digest = Hashing.sha256().newHasher();
    CRC32C crc = new CRC32C();
    for (long at = 0; at < bytes; at += SnapshotFiles.CHUNK_BYTES) {
      ByteBuffer chunk =
          SnapshotFiles.read(file, at, (int) Math.min(SnapshotFiles.CHUNK_BYTES, bytes - at));
      digest.putBytes(chunk.duplicate());
      crc.update(chunk);
    }
    return new FilePrefix(bytes, ByteString.copyFrom(digest.hash().asBytes()), crc);
  }
}
