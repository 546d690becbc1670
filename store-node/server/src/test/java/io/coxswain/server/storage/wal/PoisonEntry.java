package io.coxswain.server.storage.wal;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.platform.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Injects an entry that throws when it is applied, as a bug in validation would let one through.
public final class PoisonEntry {
  private PoisonEntry() {}

  /// Appends it to the WALs of all members, which must be stopped, as if a leader had replicated it. Returns the entry.
  public static Entry append(List<Path> dataDirs) throws IOException {
    return append(dataDirs, invalidTransaction());
  }

  /// As [#append(List)], with bytes that are no request.
  public static Entry appendUnreadable(List<Path> dataDirs) throws IOException {
    return append(dataDirs, new Payload.Command(Bytes.wrap(new byte[] {0x0f})));
  }

  private static Entry append(List<Path> dataDirs, Payload payload) throws IOException {
    List<WriteAheadLog.Opened> members = new ArrayList<>();
    for (Path dataDir : dataDirs) {
      members.add(WriteAheadLog.reopen(new FileDisk(dataDir), DataLayout.WAL, 1000));
    }
    WriteAheadLog.Opened longest =
        members.stream().max(Comparator.comparingLong(one -> one.recovered().lastIndex())).get();
    long term =
        members.stream().mapToLong(one -> one.recovered().hardState().term()).max().getAsLong() + 1;
    Entry poison = new Entry(term, longest.recovered().lastIndex() + 1, payload);
    for (WriteAheadLog.Opened member : members) {
      long commit = member.recovered().hardState().commit();
      List<Entry> missing = new ArrayList<>(longest.log().read(commit + 1, Long.MAX_VALUE));
      missing.removeIf(entry -> entry.index() >= poison.index());
      missing.add(poison);
      member.log().append(missing);
      member.log().setHardState(new HardState(term, 0, commit));
      var _ = member.log().sync();
    }
    for (WriteAheadLog.Opened member : members) {
      member.log().close();
    }
    return poison;
  }

  private static Payload invalidTransaction() {
    InternalRaftRequest.Builder request = InternalRaftRequest.newBuilder();
    request.getHeaderBuilder().setCoxswainOwn(true);
    request
        .getTxnBuilder()
        .addSuccessBuilder()
        .getRequestPutBuilder()
        .setKey(ByteString.copyFromUtf8("poison"));
    request
        .getTxnBuilder()
        .addSuccessBuilder()
        .getRequestRangeBuilder()
        .setKey(ByteString.copyFromUtf8("k"))
        .setSortOrderValue(7);
    return new Payload.Command(Bytes.wrap(request.build().toByteArray()));
  }
}
