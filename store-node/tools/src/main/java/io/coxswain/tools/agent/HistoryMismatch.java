package io.coxswain.tools.agent;

import io.coxswain.tools.archive.Archive;
import java.io.IOException;

/// Thrown when an archive holds a Raft history other than the cluster's.
final class HistoryMismatch extends IOException {
  HistoryMismatch(Archive archive, String evidence) {
    super(
        "%s holds another history of this cluster ID (%s): the cluster was bootstrapped again or rolled back; back it up to another prefix"
            .formatted(archive.location(), evidence));
  }
}
