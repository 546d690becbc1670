package io.coxswain.server.storage.wal;

import io.coxswain.api.etcd.Metadata;
import io.coxswain.api.walpb.Snapshot;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.sim.SimulatedDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// As [LogFileTarget], with right checksums: what they cover is looked at. An input holds records: a byte for the type, two for the
/// length, and the data.
public final class LogRecordsTarget implements FuzzTarget {
  private static final List<RecordType> TYPES = List.of(RecordType.values());

  @Override
  public List<byte[]> examples() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    add(log, RecordType.CRC, new byte[0]);
    add(
        log,
        RecordType.METADATA,
        Metadata.newBuilder()
            .setNodeID(LogFixture.IDENTITY.memberId())
            .setClusterID(LogFixture.IDENTITY.clusterId())
            .build()
            .toByteArray());
    add(
        log,
        RecordType.SNAPSHOT,
        Snapshot.newBuilder().setIndex(0).setTerm(0).build().toByteArray());
    for (long index = 1; index < 4; index++) {
      add(
          log,
          RecordType.ENTRY,
          io.coxswain.api.raftpb.Entry.newBuilder()
              .setTerm(1)
              .setIndex(index)
              .build()
              .toByteArray());
    }
    add(
        log,
        RecordType.STATE,
        io.coxswain.api.raftpb.HardState.newBuilder()
            .setTerm(1)
            .setVote(7)
            .setCommit(2)
            .build()
            .toByteArray());
    return List.of(log.toByteArray());
  }

  private static void add(ByteArrayOutputStream to, RecordType type, byte[] data) {
    to.writeBytes(
        ByteBuffer.allocate(3).put((byte) type.number()).putShort((short) data.length).array());
    to.writeBytes(data);
  }

  @Override
  public void take(byte[] input) throws IOException {
    SimulatedDisk disk = LogFixture.disk(1);
    disk.createDirectories(LogFixture.DIRECTORY);
    try (Disk.File file = disk.create(LogFileTarget.SEGMENT)) {
      SegmentOutput out = new SegmentOutput(file, 0, 0);
      ByteBuffer records = ByteBuffer.wrap(input);
      while (records.remaining() > 2) {
        RecordType type = TYPES.get(Math.floorMod(records.get() - 1, TYPES.size()));
        byte[] data = new byte[Math.min(records.getShort() & 0xffff, records.remaining())];
        records.get(data);
        if (type == RecordType.CRC) {
          out.writeCrcRecord();
        } else {
          out.writeRecord(type, data);
        }
      }
      out.sync();
    }
    LogFileTarget.requireOpenOrRefused(disk);
  }
}
