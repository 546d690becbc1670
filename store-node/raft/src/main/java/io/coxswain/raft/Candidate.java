package io.coxswain.raft;

/// Asks for votes in its own term (thesis 3.4). Its own vote counts once it is on disk.
final class Candidate extends Candidacy {
  /// Whether this election is a leader transfer, in which voters ignore recent contact with the
  /// leader.
  private final boolean sanctioned;

  Candidate(Core core, boolean sanctioned) {
    super(core);
    this.sanctioned = sanctioned;
  }

  @Override
  public RoleKind kind() {
    return RoleKind.CANDIDATE;
  }

  @Override
  public void start() {
    for (Long voter : core.conf().voters()) {
      if (voter != core.id()) {
        // Persist its own vote first, so that this member cannot vote again in this term after a
        // crash.
        core.outbox.afterPersist(request(voter));
      }
    }
  }

  private Message.Vote request(long voter) {
    return new Message.Vote(
        core.id(),
        voter,
        core.term(),
        core.log.lastIndex(),
        core.log.lastTerm(),
        core.retryNanos(),
        sanctioned);
  }

  @Override
  public void persisted() {
    if (core.log.persist().voteDurable(core.term(), core.id())) {
      count(core.id(), true);
    }
  }

  @Override
  void won() {
    core.lead();
  }
}
