package io.coxswain.server.base.disk;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// A small file that is replaced atomically: after a crash it has either the old or the new
/// content. A CRC-32C follows the content, so that corruption is detected.
public record AtomicFile(Disk disk, String directory, String name) {

  private static final int CHECKSUM_BYTES = checksum(new byte[0]).length;

  public boolean exists() throws IOException {
    return disk.exists(path());
  }

  /// Reads the content and verifies its checksum.
  ///
  /// @throws java.nio.file.NoSuchFileException if the file does not exist
  /// @throws IOException if it cannot be read or is corrupt
  public byte[] read() throws IOException {
    byte[] all = readAll();
    int length = all.length - CHECKSUM_BYTES;
    if (length >= 0) {
      byte[] bytes = Arrays.copyOf(all, length);
      if (Arrays.equals(checksum(bytes), Arrays.copyOfRange(all, length, all.length))) {
        return bytes;
      }
    }
    throw new IOException(this + " is corrupt: it does not match its checksum");
  }

  private static byte[] checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return "\ncrc32c %08x\n".formatted(crc.getValue()).getBytes(StandardCharsets.US_ASCII);
  }

  private byte[] readAll() throws IOException {
    try (Disk.File in = disk.open(path())) {
      ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(in.size()));
      while (bytes.hasRemaining() && in.read(bytes.position(), bytes) >= 0) {}
      return Arrays.copyOf(bytes.array(), bytes.position());
    }
  }

  /// Like [#read()], for ASCII content.
  public String readText() throws IOException {
    return new String(read(), StandardCharsets.US_ASCII);
  }

  /// See [#replace(byte[])].
  public void replace(String ascii) throws IOException {
    replace(ascii.getBytes(StandardCharsets.US_ASCII));
  }

  /// Replaces the content atomically and durably. The directory must exist.
  public void replace(byte[] bytes) throws IOException {
    String temporary = path() + ".tmp";
    disk.delete(temporary);
    try (Disk.File out = disk.create(temporary)) {
      out.write(0, ByteBuffer.wrap(bytes));
      out.write(bytes.length, ByteBuffer.wrap(checksum(bytes)));
      out.sync();
    }
    disk.rename(temporary, path());
    disk.syncDirectory(directory);
  }

  /// Deletes the file durably, if it exists.
  public void delete() throws IOException {
    if (exists()) {
      disk.delete(path());
      disk.syncDirectory(directory);
    }
  }

  private String path() {
    return directory.isEmpty() ? name : directory + "/" + name;
  }

  @Override
  public String toString() {
    return path();
  }
}
