package io.coxswain.tools.standby;

import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.ClientCredentials;
import io.coxswain.tools.process.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/// Keeps the last password that the local standby accepted in the file `previous-password`. A
/// standby learns a new password only by replication, so the replicator must log in with the old
/// password to replay the change.
public final class PreviousPassword {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration RETRY_MAX = Duration.ofSeconds(30);

  private final Path directory;
  private final Supplier<StandbyStatus> localStatus;
  private final Login login;

  /// Logs in to the local cluster, and fails if it rejects the password.
  public interface Login {
    void attempt(String password) throws IOException;
  }

  /// @param directory the credentials directory for the local cluster
  public PreviousPassword(Path directory, Supplier<StandbyStatus> localStatus, Login login) {
    this.directory = directory;
    this.localStatus = localStatus;
    this.login = login;
  }

  /// @param fatal called when an error terminates the thread
  public void start(Thread.UncaughtExceptionHandler fatal) {
    new Worker(this::step, RETRY_MAX).start(new CountDownLatch(1), fatal);
  }

  /// Updates the file if necessary, and returns the delay until the next check.
  Duration step() throws IOException {
    // Do not copy a password that is behind a symbolic link. It may be in safer storage than this
    // directory.
    if (localStatus.get().getState().getRole() == Role.STANDBY
        && Files.isRegularFile(
            directory.resolve(ClientCredentials.PASSWORD), LinkOption.NOFOLLOW_LINKS)
        && Files.isWritable(directory)) {
      ClientCredentials files = ClientCredentials.fromDirectory(directory);
      Optional<String> password = files.read(ClientCredentials.PASSWORD);
      if (password.isPresent()
          && !password.equals(files.read(ClientCredentials.PREVIOUS_PASSWORD))) {
        login.attempt(password.get());
        save(password.get());
      }
    }
    return INTERVAL;
  }

  private void save(String password) throws IOException {
    // Write to a temporary file, which is created readable only by its owner.
    Path next = Files.createTempFile(directory, ClientCredentials.PREVIOUS_PASSWORD, null);
    try {
      Files.writeString(next, password + "\n", StandardOpenOption.SYNC);
      Files.move(
          next,
          directory.resolve(ClientCredentials.PREVIOUS_PASSWORD),
          StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }
}
