package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

/// Content of an entry.
public sealed interface Payload {
  /// The size of the payload's user data, which counts against the byte limits of batches and
  /// queues.
  int sizeBytes();

  /// A new leader's first entry, a no-op that lets it commit the entries of earlier terms.
  record Empty() implements Payload {
    @Override
    public int sizeBytes() {
      return 0;
    }
  }

  /// A command of the state machine, opaque to the core.
  record Command(Bytes bytes) implements Payload {
    public Command {
      requireNonNull(bytes, "bytes is null");
    }

    @Override
    public int sizeBytes() {
      return bytes.size();
    }
  }

  /// A membership change; takes effect inside the core when it commits.
  record Membership(ConfChange change) implements Payload {
    public Membership {
      requireNonNull(change, "change is null");
    }

    @Override
    public int sizeBytes() {
      return change.context().size();
    }
  }

  /// A change of the heartbeat interval and election timeout, which takes effect in the core when
  /// it commits. Every member ignores it unless its epoch directly follows the current one.
  record Retiming(Timing timing, Bytes context) implements Payload {
    public Retiming {
      requireNonNull(timing, "timing is null");
      requireNonNull(context, "context is null");
    }

    @Override
    public int sizeBytes() {
      return context.size();
    }
  }
}
