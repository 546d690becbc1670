package io.coxswain.raft;

/// Validates the recovered state before the core uses it.
final class RecoveredCheck {
  private RecoveredCheck() {}

  static void check(Recovered recovered) {
    EntryBuffer log = recovered.log();
    long index = log.baseIndex();
    long term = log.termAt(index);
    while (index < log.lastIndex()) {
      index++;
      require(
          log.termAt(index) >= term,
          "the terms in the Raft log decrease at index " + index,
          recovered);
      term = log.termAt(index);
    }
    HardState hardState = recovered.hardState();
    require(hardState.term() >= term, "the log has entries of a later term", recovered);
    require(hardState.commit() <= index, "the log ends before its commit index", recovered);
    require(recovered.appliedIndex() <= index, "the state is ahead of its log", recovered);
    require(
        recovered.appliedIndex() >= log.baseIndex(),
        "entries that were never applied are missing from the log",
        recovered);
  }

  private static void require(boolean holds, String violated, Recovered recovered) {
    if (!holds) {
      throw new InvariantViolation(
          "On disk, " + violated,
          "%s, applied %d, compacted %d, last %d"
              .formatted(
                  recovered.hardState(),
                  recovered.appliedIndex(),
                  recovered.log().baseIndex(),
                  recovered.log().lastIndex()));
    }
  }
}
