package io.coxswain.server.launch;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import com.sun.management.OperatingSystemMXBean;
import io.coxswain.server.memory.MemoryPlan;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;

/// A small Java that replaces itself by the member's. Its class path is the member's jar, in the `lib` of an installation.
public final class Launcher {
  private Launcher() {}

  /// @param arguments the name that it was called by, as the kernel passes it to an interpreter, and then the member's
  public static void main(String[] arguments) throws Throwable {
    // The limit of the container, else the machine's memory.
    long memoryBytes =
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    List<String> command = new ArrayList<>();
    command.add(System.getProperty("java.home") + "/bin/java");
    command.addAll(
        options(
            Path.of(System.getProperty("java.class.path")), memoryBytes >> 20, System.getenv()));
    command.addAll(List.of(arguments).subList(1, arguments.length));
    become(command);
  }

  /// All that stands between `java` and the member's arguments.
  static List<String> options(Path jar, long memoryMib, Map<String, String> environment) {
    Path home = jar.resolve("../..").normalize();
    MemoryPlan plan = MemoryPlan.forLimit(Math.min(memoryMib, wishedMib(environment)));
    List<String> options = new ArrayList<>();
    options.add("@" + home.resolve("conf/java.options"));
    options.add("-Xmx" + mebibytes(plan.heapBytes()));
    options.add("-XX:NewSize=" + mebibytes(plan.youngBytes() / 4));
    options.add("-XX:MaxNewSize=" + mebibytes(plan.youngBytes()));
    options.add("-XX:MaxDirectMemorySize=" + mebibytes(plan.directBytes()));
    options.add("-Dcoxswain.memory.mib=" + (plan.limitBytes() >> 20));
    options.add("-Djava.library.path=" + home.resolve("lib/native"));
    options.add("-Djava.security.properties=" + home.resolve("conf/names.security"));
    Path cache = home.resolve("lib/coxswain-store.aot");
    if (cache.toFile().canRead()) {
      options.add("-XX:AOTCache=" + cache);
      options.add("@" + home.resolve("conf/aot.options"));
    }
    var more = new StringTokenizer(environment.getOrDefault("COXSWAIN_STORE_JAVA_OPTS", ""));
    while (more.hasMoreTokens()) {
      options.add(more.nextToken());
    }
    options.add("-jar");
    options.add(jar.toString());
    return options;
  }

  private static long wishedMib(Map<String, String> environment) {
    String wish = environment.getOrDefault("COXSWAIN_STORE_MEMORY_MIB", "");
    return wish.matches("[0-9]{1,12}") ? Long.parseLong(wish) : Long.MAX_VALUE;
  }

  private static String mebibytes(long bytes) {
    return (bytes >> 20) + "m";
  }

  /// By execv(3), which returns only if it fails.
  @SuppressWarnings("restricted")
  private static void become(List<String> command) throws Throwable {
    Arena arena = Arena.global();
    MemorySegment words = arena.allocate(ADDRESS, command.size() + 1L); // the last stays NULL
    for (int at = 0; at < command.size(); at++) {
      words.setAtIndex(ADDRESS, at, arena.allocateFrom(command.get(at)));
    }
    Linker linker = Linker.nativeLinker();
    var _ =
        (int)
            linker
                .downcallHandle(
                    linker.defaultLookup().findOrThrow("execv"),
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS))
                .invokeExact(words.getAtIndex(ADDRESS, 0), words);
    throw new IOException("could not start " + command.getFirst());
  }
}
