package io.coxswain.server.base.fault;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Describes a failed file operation. For the common causes, the JDK's message is only the path.
public final class FileFailures {
  private FileFailures() {}

  public static String describe(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case UncheckedIOException unchecked when unchecked.getCause() != null ->
          describe(unchecked.getCause());
      case AccessDeniedException _ ->
          "permission denied for the user %s: %s"
              .formatted(System.getProperty("user.name"), message);
      case NoSuchFileException _ -> "no such file or directory: " + message;
      case FileAlreadyExistsException _ -> "a file is in the way: " + message;
      case NotDirectoryException _ -> "not a directory: " + message;
      default -> message;
    };
  }
}
