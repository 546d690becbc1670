package io.coxswain.server.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.statemachine.auth.StoredAuth;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.storage.bbolt.MalformedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// A snapshot with any bytes changed, and no checksum to stop it: it is refused in words, or gives a store that can be read, compacted and exported.
///
/// The input is a list of changes, four bytes each: page, offset, value. Shifted bytes would end nearly every input at the first page.
public final class SnapshotTarget implements FuzzTarget {
  private static final int PAGE_BYTES = 4096;

  private final byte[] good;

  public SnapshotTarget() throws IOException {
    ExportedStore source = new ExportedStore();
    source.change(new Random(1), 120, 4);
    source.apply(batch -> {
      new LeaseStore(() -> {}, MemoryPlan.DEFAULT).grant(batch, 7, 60, "");
      new StoredAuth()
          .restore(
              batch,
              io.coxswain.api.auth.User.newBuilder()
                  .setName(ByteString.copyFromUtf8("ann"))
                  .addRoles("root")
                  .build());
    });
    good = source.snapshot();
  }

  @Override
  public List<byte[]> examples() {
    return IntStream.range(0, good.length / PAGE_BYTES)
        .mapToObj(page -> new byte[] {(byte) page, 0, 20, 1})
        .toList();
  }

  @Override
  public void take(byte[] input) throws IOException {
    byte[] file = good.clone();
    for (ByteBuffer changes = ByteBuffer.wrap(input); changes.remaining() >= 4; ) {
      int page = Math.floorMod(changes.get(), good.length / PAGE_BYTES);
      file[page * PAGE_BYTES + Math.floorMod(changes.getShort(), PAGE_BYTES)] = changes.get();
    }
    ExportedStore copy;
    try {
      copy = ExportedStore.restored(file, true, 0);
    } catch (MalformedFile _) {
      return;
    }
    assertThat(ExportedStore.restored(copy.snapshot(), false, 0).kv.hash(0))
        .isEqualTo(copy.kv.hash(0));
    while (copy.kv.compactedRevision() < copy.kv.currentRevision()) {
      copy.apply(batch -> {
        var _ = copy.kv.compactStep(batch, 10);
        copy.kv.compact(copy.kv.compactedRevision() + 1);
      });
    }
  }
}
