package io.coxswain.server.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import java.util.concurrent.CountDownLatch;

/// Lets a restore clean up after SIGTERM or SIGINT. A shutdown hook delays the exit of the process
/// until [#close()] is called.
final class Cancellation implements AutoCloseable {
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::cancelAndAwaitCleanup, "cancel");
  private volatile boolean requested;

  private Cancellation() {}

  static Cancellation installShutdownHook() {
    Cancellation cancellation = new Cancellation();
    Runtime.getRuntime().addShutdownHook(cancellation.hook);
    return cancellation;
  }

  private void cancelAndAwaitCleanup() {
    requested = true;
    Uninterruptibles.awaitUninterruptibly(closed);
  }

  boolean isRequested() {
    return requested;
  }

  /// @throws StoreFault `RESTORE_REFUSED` if the process was asked to exit
  void throwIfRequested() {
    if (requested) {
      throw new StoreFault(
          FaultCode.RESTORE_REFUSED,
          "The snapshot was not staged",
          "the restore was cancelled",
          "The member's data is unchanged.");
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The hook cannot be removed, because the process is already exiting.
    }
  }
}
