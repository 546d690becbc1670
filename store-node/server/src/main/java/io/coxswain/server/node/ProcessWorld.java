package io.coxswain.server.node;

import io.coxswain.server.config.TlsSettings;
import io.coxswain.server.disk.ReservedDisk;
import io.coxswain.server.disk.TimedLogDisk;
import io.coxswain.server.gateway.NettyLoops;
import io.coxswain.server.lane.ThreadLanes;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.MemoryPlan;
import io.coxswain.server.metrics.Metric;
import io.coxswain.server.metrics.Metrics;
import io.coxswain.server.monitor.DiskSpaceMonitor;
import io.coxswain.server.platform.FileDisk;
import io.coxswain.server.platform.Resources;
import io.coxswain.server.platform.SystemClock;
import io.coxswain.server.platform.SystemFiles;
import io.coxswain.server.platform.SystemRandomness;
import io.coxswain.server.rocks.MemoryBudget;
import io.coxswain.server.rocks.RocksStateStores;
import io.coxswain.server.state.TimedStateStores;
import io.coxswain.server.timing.Meters;
import io.coxswain.server.tls.PlaintextCallers;
import io.coxswain.server.tls.SelfSignedFiles;
import io.coxswain.server.tls.TlsContexts;
import io.coxswain.server.tls.TlsSide;
import io.coxswain.server.world.Clock;
import io.coxswain.server.world.Disk;
import io.coxswain.server.world.Randomness;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The real world of one member: the data directory, which is its alone, threads, clock and memory of this process, all of them measured.
///
/// @param whole the data directory alone, without what is held back for the log
/// @param stores not timed
/// @param plaintextClients those that come without TLS where it is to be had
/// @param bootId drawn at this start
/// @param scratch whether this is a member of the warm-up, which has little memory, no disk reserve and private ports
/// @param resources its threads, ports and files. Only a scratch member closes them, because the others end with the process
record ProcessWorld(
    Environment environment,
    Directories directories,
    FileDisk whole,
    RocksStateStores stores,
    ThreadLanes lanes,
    Metrics metrics,
    MemberMetrics memberMetrics,
    Meters meters,
    PlaintextCallers plaintextClients,
    long bootId,
    boolean scratch,
    Resources resources) {
  private static final MemoryPlan SCRATCH_MEMORY = MemoryPlan.of(32L << 20, 8L << 20, 8L << 20);
  private static final long SCRATCH_ROCKS_BYTES = 12L << 20;

  /// @param fatal told what ends the process
  static ProcessWorld open(Path dataDir, String walDir, ThreadLanes.UncaughtFailure fatal)
      throws IOException {
    return open(dataDir, walDir, fatal, false, new Resources());
  }

  static ProcessWorld openScratch(
      Path dataDir, ThreadLanes.UncaughtFailure fatal, Resources resources) throws IOException {
    return open(dataDir, "", fatal, true, resources);
  }

  private static ProcessWorld open(
      Path dataDir,
      String walDir,
      ThreadLanes.UncaughtFailure fatal,
      boolean scratch,
      Resources resources)
      throws IOException {
    Directories directories = resources.add(Directories.open(dataDir, walDir));
    Clock clock = new SystemClock();
    SystemRandomness randomness = new SystemRandomness();
    Metrics metrics = new Metrics();
    MemberMetrics memberMetrics = new MemberMetrics(metrics);
    Ledger memory = new Ledger(scratch ? SCRATCH_MEMORY : planOfThisProcess());
    RocksStateStores stores =
        new RocksStateStores(
            dataDir, MemoryBudget.of(scratch ? SCRATCH_ROCKS_BYTES : memory.plan().rocksBytes()));
    resources.onClose(stores);
    Disk disk = new TimedLogDisk(directories.disk(), clock, memberMetrics.logWrites());
    memberMetrics.bindMemory(memory, stores::memoryBytes);
    return new ProcessWorld(
        new Environment(
            scratch ? ReservedDisk.withoutReserve(disk, randomness) : reserved(disk, randomness),
            new TimedStateStores(stores, clock, memberMetrics.stores()),
            clock,
            randomness,
            memory),
        directories,
        new FileDisk(dataDir),
        stores,
        new ThreadLanes(clock, fatal, NettyLoops::afterReads),
        metrics,
        memberMetrics,
        Meters.of(clock, new SystemFiles()),
        new PlaintextCallers(clock),
        randomness.nextLong(),
        scratch,
        resources);
  }

  /// What the launcher has divided. A member that was started without it may take twice its heap and its direct memory.
  static MemoryPlan planOfThisProcess() {
    long heap = Runtime.getRuntime().maxMemory();
    long direct = PlatformDependent.estimateMaxDirectMemory();
    long limit = memoryLimitBytes();
    return MemoryPlan.of(limit >= heap ? limit : 2 * heap + direct, heap, direct);
  }

  /// The limit that the launcher found, or 0 without a launcher.
  static long memoryLimitBytes() {
    return Long.getLong("coxswain.memory.mib", 0) << 20;
  }

  /// The disk with a part of it held back for the log.
  private static ReservedDisk reserved(Disk whole, Randomness randomness) throws IOException {
    return new ReservedDisk(
        whole, DiskSpaceMonitor.Margin.of(whole.capacityBytes()).reserveBytes(), randomness);
  }

  /// For the ports of clients; empty if there is no certificate for them.
  Optional<TlsContexts> clientTls(TlsSettings settings) throws IOException {
    return tls(TlsSide.CLIENTS, settings, plaintextClients);
  }

  /// For the port of peers, and for calling them.
  Optional<TlsContexts> peerTls(TlsSettings settings) throws IOException {
    return tls(TlsSide.PEERS, settings, new PlaintextCallers(environment.clock()));
  }

  private Optional<TlsContexts> tls(TlsSide side, TlsSettings settings, PlaintextCallers plaintext)
      throws IOException {
    if (settings.selfSigned().isPresent()) {
      new SelfSignedFiles(whole, environment.clock())
          .ensure(settings.own().orElseThrow(), settings.selfSigned().get());
    }
    Optional<TlsContexts> tls =
        settings
            .own()
            .map(_ ->
                new TlsContexts(side, settings, new SystemFiles(), environment.clock(), plaintext));
    tls.ifPresent(contexts ->
        metrics.compute(
            Metric.CERTIFICATE_EXPIRES,
            () -> contexts.expires().getEpochSecond(),
            side.toString()));
    return tls;
  }
}
