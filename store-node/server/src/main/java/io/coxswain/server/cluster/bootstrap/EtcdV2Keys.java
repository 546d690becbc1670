package io.coxswain.server.cluster.bootstrap;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.coxswain.raft.Entry;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.statemachine.apply.EtcdLogTranslator;
import io.coxswain.server.storage.bbolt.BoltReader;
import io.coxswain.server.storage.wal.LogSnapshot;
import io.coxswain.server.storage.wal.ReadOnlyLog;
import java.io.IOException;
import java.util.List;

/// Detects keys of the v2 API, which a conversion would drop. etcd keeps them as JSON in its Raft
/// snapshot, and not in its database.
public final class EtcdV2Keys {
  private static final long BATCH_BYTES = 4 << 20;

  /// The protobuf field `data` of `snappb.Snapshot`, which holds a `raftpb.Snapshot`.
  private static final int FILE_DATA = 2;

  /// The protobuf field `data` of `raftpb.Snapshot`.
  private static final int SNAPSHOT_DATA = 1;

  /// A snapshot without v2 keys holds only the members, so a file above this size is not parsed.
  private static final int EMPTY_SNAPSHOT_BYTES_MAX = 4 << 20;

  private EtcdV2Keys() {}

  /// Whether the last Raft snapshot holds v2 keys, or a later entry writes one.
  public static boolean existIn(Disk data, ReadOnlyLog log) throws IOException {
    LogSnapshot snapshot = log.recoveredLog().snapshot();
    for (long next = snapshot.index() + 1; next <= log.recoveredLog().lastIndex(); ) {
      List<Entry> entries = log.read(next, BATCH_BYTES);
      if (entries.stream().anyMatch(EtcdLogTranslator::writesV2Key)) {
        return true;
      }
      next = entries.getLast().index() + 1;
    }
    String path =
        "%s/%016x-%016x.snap".formatted(DataLayout.ETCD_SNAP, snapshot.term(), snapshot.index());
    if (!data.exists(path)) {
      return false;
    }
    try (Disk.File file = data.open(path)) {
      if (file.size() > EMPTY_SNAPSHOT_BYTES_MAX) {
        return true;
      }
      ByteString content = ByteString.copyFrom(BoltReader.read(file, 0, (int) file.size()));
      ByteString json = readField(readField(content, FILE_DATA), SNAPSHOT_DATA);
      return !new ObjectMapper()
          .readTree(json.newInput())
          .at("/Root/Children/1/Children")
          .isEmpty();
    }
  }

  private static ByteString readField(ByteString message, int number) throws IOException {
    return Iterables.getLast(
        UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList(),
        ByteString.EMPTY);
  }
}
