package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SupervisedTaskTest {
  @Test
  void passesOnTheResultAndTheFailureOfTheWork() throws IOException {
    assertThat(SupervisedTask.run(() -> "done", () -> {})).isEqualTo("done");

    IOException failure = new IOException("no such backup");
    assertThatThrownBy(() ->
            SupervisedTask.run(
                () -> {
                  throw failure;
                },
                () -> {}))
        .isSameAs(failure);
  }

  @Test
  void aFailedCheckDoesNotWaitForWorkThatIgnoresInterrupts() {
    AtomicBoolean full = new AtomicBoolean();
    Semaphore end = new Semaphore(0);
    try {
      assertThatThrownBy(() ->
              SupervisedTask.run(
                  () -> {
                    full.set(true);
                    end.acquireUninterruptibly();
                    return "done";
                  },
                  () -> {
                    if (full.get()) {
                      throw new IllegalStateException("the disk is full");
                    }
                  }))
          .hasMessage("the disk is full");
    } finally {
      end.release();
    }
  }
}
