package io.coxswain.server.statemachine.watch;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.FairQueue;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Keeps the responses that clients have not read within the memory share [Share#WATCHES]. When the
/// share is full, streams wait in a queue. A client that reads nothing while others wait has its
/// stream reset, and resumes after reconnecting. Confined to the watch lane.
///
/// A [Holder] with many unread bytes gets lower limits than the others, so it cannot delay their
/// events.
final class SendBudget {
  /// The longest time that a client may leave its responses unread while other streams wait for
  /// memory.
  static final long UNREAD_NANOS_MAX = 10_000_000_000L;

  /// How often the lane checks for freed memory while streams are waiting.
  private static final long CHECK_INTERVAL_NANOS = 10_000_000;

  /// The number of unread bytes at which a user or connection counts as having a backlog, and gets
  /// lower memory limits.
  private static final long BACKLOG_BYTES = 256 << 10;

  // The usage of the watch share, in percent, up to which a stream may be sent more. Responses to
  // commands have higher limits than events, so that creating a watch does not wait behind large
  // events.
  private static final int EVENTS_WITH_BACKLOG = 75;
  private static final int RESPONSES_WITH_BACKLOG = 85;
  private static final int EVENTS = 90;
  private static final int RESPONSES = 100;

  private final Ledger memory;
  private final Clock clock;
  private final Collection<OpenStream> streams;
  private final FairQueue<OpenStream> waiting = new FairQueue<>();

  /// Unread bytes by holder. Measured only while memory is short, and at most once per
  /// [#CHECK_INTERVAL_NANOS].
  private final Map<Holder, Long> unread = new HashMap<>();

  private long measuredNanos;
  private long nextCheckNanos;

  /// @param streams a live view of the open streams
  SendBudget(Ledger memory, Clock clock, Collection<OpenStream> streams) {
    this.streams = streams;
    this.memory = memory;
    this.clock = clock;
  }

  /// Whether a stream may be sent events. If not, it is queued for [#admitWaitingStreams()].
  boolean tryAdmitEvents(OpenStream stream) {
    return admitOrQueue(stream, EVENTS_WITH_BACKLOG, EVENTS);
  }

  /// Like [#tryAdmitEvents], for responses to the client's commands.
  boolean tryAdmitResponses(OpenStream stream) {
    return admitOrQueue(stream, RESPONSES_WITH_BACKLOG, RESPONSES);
  }

  /// Dequeues the waiting streams for which there is memory, round-robin by holder.
  List<OpenStream> admitWaitingStreams() {
    List<OpenStream> admitted = new ArrayList<>();
    long freeBytes = freeBytesBelow(EVENTS_WITH_BACKLOG);
    for (OpenStream next = waiting.peek(); freeBytes > 0 && next != null; next = waiting.peek()) {
      admitted.add(next);
      waiting.markServed(next.holder(), next);
      freeBytes -= CatchUp.BATCH_BYTES_MAX;
    }
    if (admitted.isEmpty() && !waiting.isEmpty() && freeBytesBelow(EVENTS) > 0) {
      waiting.holderQueues().stream()
          .map(SequencedSet::getFirst)
          .filter(stream -> !hasBacklog(stream.holder()))
          .findFirst()
          .ifPresent(admitted::add);
      admitted.forEach(stream -> waiting.markServed(stream.holder(), stream));
    }
    return admitted;
  }

  void removeStream(OpenStream stream) {
    waiting.remove(stream.holder(), stream);
  }

  /// Returns when the next check is due, or `Long.MAX_VALUE` if no stream is waiting.
  long nextDueNanos() {
    return waiting.isEmpty() ? Long.MAX_VALUE : nextCheckNanos;
  }

  /// Aborts the streams of stalled clients while other streams wait for memory.
  void abortStalledStreams() {
    long now = clock.nanoTime();
    if (waiting.isEmpty() || now - nextCheckNanos < 0) {
      return;
    }
    nextCheckNanos = now + CHECK_INTERVAL_NANOS;
    if (freeBytesBelow(EVENTS_WITH_BACKLOG) <= 0) {
      streams.stream()
          .filter(stream -> stream.unreadNanos() > UNREAD_NANOS_MAX)
          .forEach(OpenStream::abort);
    }
  }

  private long freeBytesBelow(int percent) {
    return memory.bytesMax(Share.WATCHES) * percent / 100 - memory.used(Share.WATCHES);
  }

  private boolean hasBacklog(Holder holder) {
    long now = clock.nanoTime();
    if (unread.isEmpty() || now - measuredNanos >= CHECK_INTERVAL_NANOS) {
      measuredNanos = now;
      unread.clear();
      streams.forEach(stream -> unread.merge(stream.holder(), stream.unreadBytes(), Long::sum));
    }
    return unread.getOrDefault(holder, 0L) >= BACKLOG_BYTES;
  }

  private boolean admitOrQueue(OpenStream stream, int percentWithBacklog, int percent) {
    if (freeBytesBelow(percentWithBacklog) > 0
        || (freeBytesBelow(percent) > 0 && !hasBacklog(stream.holder()))) {
      return true;
    }
    if (waiting.isEmpty()) {
      nextCheckNanos = clock.nanoTime() + CHECK_INTERVAL_NANOS;
    }
    waiting.add(stream.holder(), stream);
    return false;
  }
}
