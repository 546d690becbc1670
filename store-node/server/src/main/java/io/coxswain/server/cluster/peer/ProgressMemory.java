package io.coxswain.server.cluster.peer;

import io.coxswain.api.peer.AppliedProgress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The highest applied index that each other member has reported to this process. Thread-safe.
public final class ProgressMemory {
  private final Map<Long, AppliedProgress> highest = new ConcurrentHashMap<>();

  public void recordApplied(long member, long bootId, long appliedIndex) {
    if (appliedIndex > of(member).getIndex()) {
      highest.merge(
          member,
          AppliedProgress.newBuilder().setBootId(bootId).setIndex(appliedIndex).build(),
          (known, next) -> next.getIndex() > known.getIndex() ? next : known);
    }
  }

  /// Index 0 if the member has reported nothing.
  public AppliedProgress of(long member) {
    return highest.getOrDefault(member, AppliedProgress.getDefaultInstance());
  }

  void retain(Set<Long> members) {
    highest.keySet().retainAll(members);
  }
}
