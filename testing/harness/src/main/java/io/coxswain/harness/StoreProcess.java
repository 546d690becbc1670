package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `coxswain-store` as a process, started by the packaged launcher. It can be started again after it has exited, and all its runs
/// append to one log file. Thread-safe.
public class StoreProcess implements AutoCloseable {
  /// A test's process is too short-lived to gain from C2, or from compiling what the AOT cache's training run did.
  private static final String CHEAP_COMPILATION =
      "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining";

  /// The launcher turns Netty's leak detector off for speed.
  private static final String LEAK_DETECTION = "-Dio.netty.leakDetection.level=simple";

  private static final String JAVA_OPTIONS = "COXSWAIN_STORE_JAVA_OPTS";
  private static final int LOG_TAIL_LINES = 30;

  /// Killed when this JVM exits, so that an interrupted test leaves no process behind.
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
  }

  private final String name;
  private final Path logFile;
  private final List<String> arguments;
  private final Map<String, String> environment = new TreeMap<>();
  private @Nullable List<String> program;
  private List<String> memoryOptions = List.of();
  private List<String> testOptions = List.of(LEAK_DETECTION, CHEAP_COMPILATION);
  private @Nullable Process process;
  private boolean exitExpected;

  /// The size of the log in bytes when the latest run began.
  private long logOffset;

  /// Prepares the process without starting it.
  ///
  /// @param name for messages
  /// @param logFile receives standard output and standard error
  /// @param arguments of every run: a subcommand, if any, and flags
  public StoreProcess(String name, Path logFile, List<String> arguments) {
    this.name = name;
    this.logFile = logFile.toAbsolutePath();
    this.arguments = new ArrayList<>(arguments);
  }

  public final String name() {
    return name;
  }

  /// Adds a flag to all later runs.
  public final synchronized void addFlag(String flag) {
    arguments.add(flag);
  }

  /// Sets an environment variable for all later runs.
  public final synchronized void setVariable(String variable, String value) {
    environment.put(variable, value);
  }

  /// Runs this command instead of the launcher: a wrapper around it, or another store with the same flags.
  public final synchronized void useProgram(List<String> command) {
    program = List.copyOf(command);
  }

  /// Lets later runs use the optimizing JIT compiler, as in production. It is off by default, because it costs a short test more CPU
  /// than it saves.
  public final synchronized void useProductionCompiler() {
    testOptions = List.of(LEAK_DETECTION);
  }

  /// Gives later runs none of the JVM options for tests, so that they can be measured.
  final synchronized void useProductionOptions() {
    testOptions = List.of();
  }

  /// Limits the heap and the direct memory of later runs. The process exits if the heap runs out, as in production.
  public final synchronized void limitMemory(int heapMib, int directMib) {
    // The launcher derives the young generation and RocksDB's share from the machine's memory.
    int youngMib = heapMib / 4;
    memoryOptions =
        List.of(
            "-Xmx%dm".formatted(heapMib),
            "-XX:NewSize=%dm".formatted(youngMib / 4),
            "-XX:MaxNewSize=%dm".formatted(youngMib),
            "-XX:MaxDirectMemorySize=%dm".formatted(directMib),
            "-Dcoxswain.memory.mib=%d".formatted(2 * heapMib + directMib));
  }

  /// @param flags for this run only; they override the others
  /// @throws HarnessFailure if the process is running
  public final void start(String... flags) throws IOException {
    launch(List.of(), List.of(flags));
  }

  /// Starts a member of Coxswain or etcd, and waits until its log says that it serves. Kills it if it does not.
  final void startAndAwaitReady(String... flags) throws IOException, InterruptedException {
    start(flags);
    try {
      new Poller(List.of(this))
          .until(
              name + " to serve",
              () -> logTail(Integer.MAX_VALUE).contains("ready to serve client requests"));
    } catch (HarnessFailure | InterruptedException failed) {
      kill();
      throw failed;
    }
  }

  public final synchronized void startUnlessRunning() throws IOException {
    if (!isRunning()) {
      start();
    }
  }

  /// Starts a run with words before and after the usual arguments.
  final synchronized void launch(List<String> before, List<String> after) throws IOException {
    if (isRunning()) {
      throw new HarnessFailure(name + " is running already. Stop it before starting it again.");
    }
    List<String> launcher = program == null ? List.of(Checkout.launcher().toString()) : program;
    ProcessBuilder builder =
        new ProcessBuilder(
                Stream.of(launcher, before, arguments, after).flatMap(List::stream).toList())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
    Map<String, String> variables = builder.environment();
    // The AOT cache fits only the Java that recorded it, which is that of the build.
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.putAll(environment);
    variables.put(JAVA_OPTIONS, javaOptions(variables.getOrDefault(JAVA_OPTIONS, "")));
    Files.createDirectories(requireNonNull(logFile.getParent()));
    logOffset = Files.exists(logFile) ? Files.size(logFile) : 0;
    RUNNING.removeIf(earlier -> !earlier.isAlive());
    process = builder.start();
    RUNNING.add(process);
    exitExpected = false;
  }

  private String javaOptions(String inherited) {
    return String.join(
            " ", String.join(" ", testOptions), inherited, String.join(" ", memoryOptions))
        .strip();
  }

  public final boolean isRunning() {
    return pid() != 0;
  }

  /// The process ID, or 0 if it is not running.
  public final synchronized long pid() {
    return process != null && process.isAlive() ? process.pid() : 0;
  }

  /// The exit code, if the latest run has exited without [#kill()], [#stop()] or [#expectExit()].
  public final synchronized OptionalInt unexpectedExitCode() {
    return process == null || exitExpected || process.isAlive()
        ? OptionalInt.empty()
        : OptionalInt.of(process.exitValue());
  }

  /// @throws HarnessFailure if the process has exited unexpectedly
  public final void requireAlive() {
    OptionalInt code = unexpectedExitCode();
    if (code.isPresent()) {
      throw new HarnessFailure(
          "%s exited unexpectedly with code %d. Its log ends with:%n%s"
              .formatted(name, code.getAsInt(), logTail()));
    }
  }

  /// Declares that the current run may exit, for example because the test is about to take its disk away.
  public final synchronized void expectExit() {
    exitExpected |= isRunning();
  }

  /// Sends SIGKILL and waits for the exit. Does nothing if the process is not running.
  public final void kill() {
    expectExit();
    Process running = latest();
    // Process.onExit() completes in the common pool, which a test's blocking tasks may fill.
    try {
      if (running != null && !running.destroyForcibly().waitFor(Poller.DEFAULT_TIMEOUT)) {
        throw new HarnessFailure(name + " has not exited after SIGKILL.");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Sends SIGTERM and waits for the exit.
  public final void stop() throws InterruptedException {
    expectExit();
    started().destroy();
    awaitExit();
  }

  /// Waits for the process to exit, and returns its exit code.
  ///
  /// @throws HarnessFailure on a timeout
  public final int awaitExit() throws InterruptedException {
    if (!exitsWithin(Poller.DEFAULT_TIMEOUT)) {
      throw new HarnessFailure(
          "%s has not exited after %d s. Its log ends with:%n%s"
              .formatted(name, Poller.DEFAULT_TIMEOUT.toSeconds(), logTail()));
    }
    return started().exitValue();
  }

  public final boolean exitsWithin(Duration timeout) throws InterruptedException {
    return started().waitFor(timeout);
  }

  /// Sends SIGSTOP.
  public final void freeze() throws IOException, InterruptedException {
    signal("-STOP");
  }

  /// Sends SIGCONT.
  public final void thaw() throws IOException, InterruptedException {
    signal("-CONT");
  }

  /// The output of all runs.
  public final String log() {
    return logFrom(0);
  }

  /// The last lines of the latest run.
  public final String logTail() {
    return logTail(LOG_TAIL_LINES);
  }

  public final synchronized String logTail(int count) {
    List<String> lines = logFrom(logOffset).lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
  }

  /// The first matching line of any run. Reads the log as a stream, so it may be large.
  public final Optional<String> firstLogLineWith(Pattern pattern) {
    try (Stream<String> lines = Files.lines(logFile, ISO_8859_1)) {
      return lines.filter(line -> pattern.matcher(line).find()).findFirst();
    } catch (IOException failure) {
      throw new UncheckedIOException("The log of " + name + " cannot be read.", failure);
    }
  }

  /// The state of the process, its log and, if it is running, a thread dump.
  public final String describe() throws IOException, InterruptedException {
    long pid = pid();
    if (pid == 0) {
      return "%s exited with code %d. Its log:%n%s".formatted(name, started().exitValue(), log());
    }
    String jstack = Path.of(System.getProperty("java.home"), "bin", "jstack").toString();
    return "%s is running. Its log:%n%s%nIts threads:%n%s"
        .formatted(name, log(), Programs.output(jstack, Long.toString(pid)));
  }

  /// Kills the process.
  @Override
  public void close() {
    kill();
  }

  private String logFrom(long offset) {
    try (InputStream written = Files.newInputStream(logFile)) {
      written.skipNBytes(offset);
      return new String(written.readAllBytes(), UTF_8);
    } catch (IOException none) {
      return "(no log: " + none.getMessage() + ")";
    }
  }

  private synchronized @Nullable Process latest() {
    return process;
  }

  final Process started() {
    Process started = latest();
    if (started == null) {
      throw new HarnessFailure(name + " was never started.");
    }
    return started;
  }

  private void signal(String signal) throws IOException, InterruptedException {
    long pid = pid();
    if (pid != 0) {
      var _ = Programs.tried("kill", signal, Long.toString(pid));
    }
  }
}
