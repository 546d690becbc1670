package io.coxswain.raft.progress;

import java.util.ArrayDeque;

/// The unacknowledged appends to one follower, oldest first, bounded by count and by bytes.
///
/// Example: with a limit of two, appends that end at indexes 5 and 9 fill the window. An
/// acknowledgement of 7 frees the first, and one of 9 frees both.
final class Inflights {
  private record Sent(long lastIndex, long bytes) {}

  private final int messagesMax;
  private final long bytesMax;
  private final ArrayDeque<Sent> window = new ArrayDeque<>();
  private long bytes;

  Inflights(int messagesMax, long bytesMax) {
    this.messagesMax = messagesMax;
    this.bytesMax = bytesMax;
  }

  void add(long lastIndex, long messageBytes) {
    window.addLast(new Sent(lastIndex, messageBytes));
    bytes += messageBytes;
  }

  /// Frees every message whose last entry is at or below `index`.
  void freeThrough(long index) {
    for (Sent oldest = window.peekFirst();
        oldest != null && oldest.lastIndex() <= index;
        oldest = window.peekFirst()) {
      bytes -= oldest.bytes();
      window.removeFirst();
    }
  }

  void clear() {
    window.clear();
    bytes = 0;
  }

  boolean isFull() {
    return window.size() >= messagesMax || bytes >= bytesMax;
  }

  int messages() {
    return window.size();
  }

  long bytes() {
    return bytes;
  }
}
