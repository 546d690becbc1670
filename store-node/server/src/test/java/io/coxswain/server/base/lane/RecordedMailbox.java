package io.coxswain.server.base.lane;

import java.util.ArrayList;
import java.util.List;

/// A mailbox without a lane: it keeps what it is given, for a test to look at or to hand on.
///
/// @param taken in the order in which it came
public record RecordedMailbox<E>(List<E> taken) implements Mailbox<E> {
  public RecordedMailbox() {
    this(new ArrayList<>());
  }

  @Override
  public boolean offer(E event) {
    return taken.add(event);
  }

  @Override
  public boolean offerUrgent(E event) {
    return taken.add(event);
  }

  @Override
  public int size() {
    return taken.size();
  }
}
