package io.coxswain.server.platform;

import io.coxswain.server.world.HostFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Files of this machine.
public final class SystemFiles implements HostFiles {
  @Override
  public byte[] read(String path) throws IOException {
    try {
      return Files.readAllBytes(Path.of(path));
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
