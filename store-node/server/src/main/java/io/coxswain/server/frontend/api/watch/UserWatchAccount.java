package io.coxswain.server.frontend.api.watch;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.watch.WatchAccount;

/// Counts a user's watchers against the current limit of the user's tenant.
public record UserWatchAccount(String user, MemberFacts facts) implements WatchAccount {
  @Override
  public Holder holder() {
    return Holder.user(user);
  }

  @Override
  public boolean tryOpenWatcher() {
    return facts.tenantMeters().tryOpenWatcher(facts.tenants(), user);
  }

  @Override
  public void closeWatcher() {
    facts.tenantMeters().closeWatcher(user);
  }
}
