package io.coxswain.tools.standby;

import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import java.io.IOException;
import java.util.Optional;

/// One cluster of a pair.
public interface Cluster {
  StandbyStatus describe() throws IOException;

  /// Returns the status after the change, which may have had no effect.
  StandbyStatus change(StandbyChange.Builder change) throws IOException;

  /// Empty if no member has that entry any more.
  Optional<ReadLogResponse> readLog(long fromIndex) throws IOException;

  /// Empty if the revision is compacted.
  Optional<HashKVResponse> hash(long revision) throws IOException;
}
