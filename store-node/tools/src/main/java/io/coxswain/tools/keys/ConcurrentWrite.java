package io.coxswain.tools.keys;

import java.io.IOException;

/// The prefix was changed by something other than the restore.
final class ConcurrentWrite extends IOException {
  ConcurrentWrite(String changed) {
    super(
        "another client or an expiring lease changed %s during the restore; stop the clients that write to the prefix"
            .formatted(changed));
  }
}
