package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousPasswordTest {
  @TempDir Path directory;

  private void step(Role role, String accepted) throws IOException {
    StandbyStatus status =
        StandbyStatus.newBuilder().setState(StandbyState.newBuilder().setRole(role)).build();
    PreviousPassword.Login login =
        password -> {
          if (!password.equals(accepted)) {
            throw new IOException("rejected");
          }
        };
    new PreviousPassword(directory, () -> status, login).step();
  }

  @Test
  void theOldPasswordStaysUntilTheStandbyAcceptsTheNewOne() throws IOException {
    Path previous = directory.resolve("previous-password");
    Files.writeString(directory.resolve("password"), "old");
    step(Role.STANDBY, "old");
    Files.writeString(directory.resolve("password"), "new");

    assertThatThrownBy(() -> step(Role.STANDBY, "old")).hasMessage("rejected");
    assertThat(previous).hasContent("old");
    step(Role.STANDBY, "new");
    assertThat(previous).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(previous)))
        .isEqualTo("rw-------");
  }

  @Test
  void aPrimarysPasswordIsNotCopied() throws IOException {
    Files.writeString(directory.resolve("password"), "old");
    step(Role.PRIMARY, "old");
    assertThat(directory.resolve("previous-password")).doesNotExist();
  }

  @Test
  void aLinkedPasswordIsNotCopied(@TempDir Path vault) throws IOException {
    Files.createSymbolicLink(
        directory.resolve("password"), Files.writeString(vault.resolve("secret"), "old"));
    step(Role.STANDBY, "old");
    assertThat(directory.resolve("previous-password")).doesNotExist();
  }
}
