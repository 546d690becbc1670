package io.coxswain.server.statemachine.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.limits.memory.Holder;
import java.util.List;
import java.util.Optional;

/// The destination of a watch stream's responses: a gRPC stream, a JSON stream or the simulation.
/// [#isReady()] provides backpressure.
public interface WatchOutlet {

  /// Whether the client has little enough unread data to be sent more. When this becomes true
  /// again, the owner calls [WatchStream#onReady()].
  boolean isReady();

  /// Sends one notice. Called by one thread at a time, in order, and only while the outlet is
  /// ready, except for cancellations. It must not throw, and does nothing after the client has
  /// disconnected.
  void send(Notice notice);

  /// Returns how long sent data has remained unread, or 0 if there is none.
  long unreadNanos();

  /// Returns the memory that unread responses retain, including events shared with other streams.
  default long unreadBytes() {
    return 0;
  }

  /// Whether the client joins fragments even for a watcher that did not ask for them.
  default boolean joinsFragments() {
    return false;
  }

  /// Prepares an `Events` response that is too large for memory. Empty if the outlet can send only
  /// whole responses.
  default Optional<PiecewiseResponse> newPiecewiseResponse(long watchId, long revision) {
    return Optional.empty();
  }

  default WatchAccount account() {
    return () -> Holder.INTERNAL;
  }

  /// Whether the client may read a watcher's keys, by the current users and roles.
  default boolean mayRead(WatchStream.WatchSpec spec) {
    return true;
  }

  /// Returns how the client resumes its watchers, if that is known.
  default Optional<WatchStream.ResumeRule> resumeRule() {
    return Optional.empty();
  }

  /// Ends the stream because [#mayRead] was false. The client first receives what was sent.
  default void endUnauthorized() {
    abort();
  }

  /// Resets the stream and drops its unread data. May be called from any thread.
  void abort();

  /// Returns the client's address for display, or the empty string if it has none.
  default String clientAddress() {
    return "";
  }

  /// One response that is written in pieces, of which only one is in memory at a time. All events
  /// are first passed to [#tryReserve], and then to [#send]. A notice between two pieces aborts the
  /// stream.
  interface PiecewiseResponse {
    /// Adds events to the response's length. Returns false if one message cannot be that long.
    boolean tryReserve(List<Event> events);

    /// Sends the next events, of which there is at least one. The rules of [WatchOutlet#send] apply.
    void send(List<Event> events, boolean last);
  }

  /// A response on a watch stream. `revision` goes into its header. For events and progress, all
  /// events up to that revision have been sent. For other notices, it is the store's current
  /// revision.
  sealed interface Notice {
    long watchId();

    long revision();

    record Created(long watchId, long revision) implements Notice {}

    /// Reports that a watcher has ended or, with the ID [#REFUSED], that it was not created. etcd
    /// reports the latter as created and cancelled in one response.
    ///
    /// @param compactRevision above 0 if a revision that the watcher needs was compacted
    /// @param reason etcd's error text; empty after a cancel request or a compaction
    record Cancelled(long watchId, long revision, long compactRevision, String reason)
        implements Notice {
      public static final long REFUSED = -1;
    }

    /// @param events the events of complete revisions; only a fragmented response splits one
    /// @param fragment whether another fragment of the same response follows
    record Events(long watchId, long revision, List<Event> events, boolean fragment)
        implements Notice {
      public Events {
        events = List.copyOf(events);
      }
    }

    /// A progress notification: all events up to `revision` have been sent. The watch ID is -1 in
    /// the response to a client's progress request.
    record Progress(long watchId, long revision) implements Notice {}
  }
}
