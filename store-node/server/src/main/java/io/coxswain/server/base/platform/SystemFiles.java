package io.coxswain.server.base.platform;

import io.coxswain.server.base.world.HostFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads files from the host's file system, up to a size limit.
public final class SystemFiles implements HostFiles {
  /// The default size limit, several times that of any configuration file, CA bundle or typical
  /// CRL.
  private static final int MEBIBYTES_MAX = 32;

  @Override
  public byte[] read(String path) throws IOException {
    return read(path, MEBIBYTES_MAX);
  }

  /// Reads a whole file, pipe or device.
  ///
  /// @throws IOException also if it is larger than the limit
  public byte[] read(String path, int mebibytesMax) throws IOException {
    try (InputStream file = Files.newInputStream(Path.of(path))) {
      byte[] content = file.readNBytes(mebibytesMax << 20);
      if (file.read() >= 0) {
        throw new IOException(
            "it is larger than %d MiB; check that it is the right file".formatted(mebibytesMax));
      }
      return content;
    } catch (NoSuchFileException absent) {
      throw new IOException("there is no file " + path, absent);
    } catch (AccessDeniedException denied) {
      throw new IOException(
          "permission denied: the user %s may not read %s; check its owner and mode, and those of its directories"
              .formatted(System.getProperty("user.name"), path),
          denied);
    } catch (IOException failed) {
      String cause =
          failed instanceof FileSystemException named ? named.getReason() : failed.getMessage();
      throw new IOException("cannot read %s: %s".formatted(path, cause), failed);
    }
  }
}
