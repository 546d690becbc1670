package io.coxswain.tools.standby;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.standby.SiteReport;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.api.standby.VoterHashes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// A client of one cluster in a primary and standby pair.
public interface Cluster {
  StandbyStatus describe() throws IOException;

  /// Like [#describe], but returns empty unless the cluster responds within a short timeout.
  Optional<StandbyStatus> describeWithShortTimeout() throws IOException;

  /// Describes the members that respond, and fails if none does.
  List<DescribeResponse> members() throws IOException;

  /// Gives this site's report to the members that respond, and fails if none accepts it.
  void publish(SiteReport report) throws IOException;

  void disarm(AlarmMember alarm) throws IOException;

  /// Returns the status after the change, which may have had no effect.
  StandbyStatus applyChange(StandbyChange.Builder change) throws IOException;

  /// Reads Raft entries from an index on. Returns empty if all members have discarded that entry.
  Optional<ReadLogResponse> readLog(long fromIndex) throws IOException;

  /// Returns the hashes of the voters that respond, or empty if the revision is compacted.
  Optional<VoterHashes> hashVoters(long revision) throws IOException;
}
