package io.coxswain.server.watch;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.memory.Holder;
import java.util.List;

/// Receives the responses of a watch stream (a gRPC stream, a JSON stream, the simulation). Bounded by [#isReady()].
public interface WatchOutlet {

  /// Whether the client reads: hardly anything waits for it. When this turns true again the owner calls
  /// [WatchStream#onReady()].
  boolean isReady();

  /// Sends one notice. Called by one thread at a time, in order, and only while the outlet is ready, but for the few that end a watcher.
  /// Must not throw: after the client is gone it does nothing.
  void send(Notice notice);

  /// For how long something has waited for a client that takes nothing; 0 if nothing does.
  long unreadNanos();

  /// The memory that unread notices keep, including events that other streams share.
  default long unreadBytes() {
    return 0;
  }

  /// Whether the client joins fragments even for a watcher that did not ask for them.
  default boolean joinsFragments() {
    return false;
  }

  default WatchAccount account() {
    return () -> Holder.INTERNAL;
  }

  /// Ends the stream and forgets what waits for the client. Any thread.
  void cutOff();

  /// The client's address, for people; empty if it has none.
  default String client() {
    return "";
  }

  /// What a stream hears. `revision` is for the header: for events and progress, everything up to it has
  /// been sent; else the store's current revision.
  sealed interface Notice {
    long watchId();

    long revision();

    record Created(long watchId, long revision) implements Notice {}

    /// The end of a watcher, or instead of its `Created`: then the id is [#REFUSED] (etcd answers this as
    /// created and cancelled in one).
    ///
    /// @param compactRevision above 0 when the start was compacted
    /// @param reason etcd's text; empty when the client cancelled or `compactRevision` says it
    record Cancelled(long watchId, long revision, long compactRevision, String reason)
        implements Notice {
      public static final long REFUSED = -1;
    }

    /// @param events whole revisions, unless they are fragments
    /// @param fragment more of the same answer follows
    record Events(long watchId, long revision, List<Event> events, boolean fragment)
        implements Notice {
      public Events {
        events = List.copyOf(events);
      }
    }

    /// Everything up to `revision` has been sent; watch id -1 answers a manual request.
    record Progress(long watchId, long revision) implements Notice {}
  }
}
