package io.coxswain.server.cluster.peer.transfer;

import io.coxswain.api.peer.SnapshotFile;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Limits and file helpers that the sender and the receiver of a snapshot share.
public final class SnapshotFiles {
  /// The size of a snapshot chunk. It is small enough that a lost connection is noticed soon, and
  /// large enough to keep a fast link busy.
  public static final int CHUNK_BYTES = 256 << 10;

  static final int FILES_MAX = 100_000;

  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,254}");

  private SnapshotFiles() {}

  /// Lists the files of a directory in transfer order.
  static List<SnapshotFile> list(Disk disk, String directory) throws IOException {
    List<SnapshotFile> files = new ArrayList<>();
    for (String name : disk.list(directory)) {
      try (Disk.File file = disk.open(directory + "/" + name)) {
        files.add(SnapshotFile.newBuilder().setName(name).setBytes(file.size()).build());
      }
    }
    return files;
  }

  /// Whether the name is a simple file name that cannot escape the directory.
  static boolean isPlainName(String name) {
    return PLAIN_NAME.matcher(name).matches();
  }

  static ByteBuffer read(Disk.File file, long offset, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining() && file.read(offset + bytes.position(), bytes) >= 0) {}
    if (bytes.hasRemaining()) {
      throw new IOException("a snapshot file was truncated during the transfer");
    }
    return bytes.flip();
  }

  static void closeQuietly(Disk.@Nullable File file) {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException _) {
      // A failed close is harmless: the file was either only read, or is verified before it is
      // reused.
    }
  }

  public static int crc32c(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
