package io.coxswain.server.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.harness.RealEtcd;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.lane.Crank;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.contract.Exports;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.WriteTxn;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A store on a simulated disk, with an export lane that is turned by hand.
public final class ExportedStore {
  public static final Timing TIMING = new Timing(0, 100_000_000, 1_000_000_000, 0);

  final FakeClock clock = new FakeClock();
  final Crank<Runnable> crank = new Crank<>(clock, 10);
  final StateStore store;
  public final MvccStore kv;
  final ExportLane lane;

  ExportedStore(StateStore store) throws IOException {
    this.store = store;
    kv = MvccStore.open(store);
    lane = new ExportLane(crank, kv::scanStore, () -> 0, TIMING, clock);
    crank.run(lane);
  }

  /// Exports the state of a member instead of its own.
  public ExportedStore(ExportLane.Source member) throws IOException {
    store = emptyStore();
    kv = MvccStore.open(store);
    lane = new ExportLane(crank, member, () -> 0, TIMING, clock);
    crank.run(lane);
  }

  ExportedStore() throws IOException {
    this(emptyStore());
  }

  public static StateStore emptyStore() throws IOException {
    SeededRandomness random = new SeededRandomness(1);
    return ModelStateStore.on(new SimulatedDisk(random), random).open("state");
  }

  /// With `-Dcoxswain.everySnapshot=true` a real etcd has to serve each one, which takes minutes in all.
  public static byte[] judged(byte[] snapshot) {
    if (Boolean.getBoolean("coxswain.everySnapshot")) {
      RealEtcd.requireServed(snapshot);
    }
    return snapshot;
  }

  public static Disk.File fileOf(byte[] content) throws IOException {
    Disk.File file = new SimulatedDisk(new SeededRandomness(1)).create("snapshot");
    file.write(0, ByteBuffer.wrap(content));
    return file;
  }

  public static ExportedStore restored(byte[] snapshot, boolean skipHashCheck, long bump)
      throws IOException {
    StateStore store = emptyStore();
    var _ =
        SnapshotImport.run(
            SnapshotFile.open(fileOf(snapshot), skipHashCheck), store, MemoryPlan.DEFAULT, bump);
    return new ExportedStore(store);
  }

  void apply(Consumer<StateStore.Batch> work) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      work.accept(batch);
      kv.seal(batch);
      store.write(batch);
      kv.publish();
    }
  }

  /// Puts, deletes, compacts, and leaves compactions half done.
  void change(Random random, int times, int valueBytesMax) throws IOException {
    for (int i = 0; i < times; i++) {
      apply(batch -> {
        ByteString key = ByteString.copyFromUtf8("k" + random.nextInt(40));
        int kind = random.nextInt(100);
        WriteTxn txn = kv.begin(batch);
        if (kind < 80) {
          var _ =
              txn.put(key, ByteString.copyFrom(new byte[random.nextInt(valueBytesMax)]), 0, false);
        } else {
          var _ = txn.deleteRange(key, key.concat(ByteString.copyFromUtf8("5")), false);
        }
        var _ = txn.end();
        if (kind == 0 && kv.currentRevision() > kv.compactedRevision()) {
          kv.compact(random.nextLong(kv.compactedRevision(), kv.currentRevision()) + 1);
        }
        var _ = kv.compactStep(batch, 2);
      });
    }
  }

  public Client ask(int window) {
    Client client = new Client();
    client.window = window;
    lane.sendSnapshot(client);
    crank.untilIdle();
    return client;
  }

  public byte[] snapshot() {
    return ask(0).readAll();
  }

  /// Takes as many messages as its window says.
  public final class Client implements Exports.Receiver<SnapshotResponse> {
    private ByteString file = ByteString.EMPTY;
    private int window;
    private boolean gone;
    boolean cutOff;
    Status.@Nullable Code end;

    public byte[] readAll() {
      window = Integer.MAX_VALUE;
      lane.wake();
      crank.untilIdle();
      gone = true;
      return end == Status.Code.OK ? judged(file.toByteArray()) : file.toByteArray();
    }

    @Override
    public boolean isReady() {
      return window > 0;
    }

    @Override
    public boolean isClosed() {
      return gone;
    }

    @Override
    public void send(SnapshotResponse message) {
      assertThat(window--).isPositive();
      file = file.concat(message.getBlob());
    }

    @Override
    public void end(Status status) {
      end = status.getCode();
    }

    @Override
    public void abort() {
      cutOff = true;
    }
  }
}
