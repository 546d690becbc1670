package io.coxswain.e2e;

import java.util.List;

/// Delays the peer traffic between all pods, including pods that start later, until it is closed.
record SlowLinks(int roundTripMillis) implements AutoCloseable {
  static SlowLinks of(int millisEachWay) {
    Commands.run(List.of(TestBed.script("delay"), Integer.toString(millisEachWay))).ok();
    return new SlowLinks(2 * millisEachWay);
  }

  @Override
  public void close() {
    Commands.run(List.of(TestBed.script("delay"), "off")).ok();
  }
}
