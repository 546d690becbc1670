package io.coxswain.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The table of packages in the front door of the store's server says what uses what. It is true, and nothing uses what stands above it.
class ServerPackagesTest {
  private static final String SERVER = "io.coxswain.server.";
  private static final Path TABLE =
      SourceTree.root()
          .resolve("store-node/server/src/main/java/io/coxswain/server/package-info.java");
  private static final Pattern ROW = Pattern.compile("/// \\| `([\\w.]+)` \\|.*\\| ([\\w. ]*)\\|");

  /// In the order of the table.
  private static Map<String, Set<String>> table() {
    Map<String, Set<String>> rows = new LinkedHashMap<>();
    SourceTree.lines(TABLE).stream()
        .flatMap(line -> ROW.matcher(line).results())
        .forEach(row -> rows.put(row.group(1), words(row)));
    return rows;
  }

  private static Set<String> words(MatchResult row) {
    return row.group(2).isBlank() ? Set.of() : new TreeSet<>(List.of(row.group(2).split(" ")));
  }

  private static Map<String, Set<String>> code() {
    Map<String, Set<String>> uses = new TreeMap<>();
    MainClasses.ALL.stream()
        .filter(ServerPackagesTest::isInRoom)
        .forEach(type -> {
          Set<String> used = uses.computeIfAbsent(room(type), _ -> new TreeSet<>());
          type.getDirectDependenciesFromSelf().stream()
              .map(Dependency::getTargetClass)
              .filter(ServerPackagesTest::isInRoom)
              .map(ServerPackagesTest::room)
              .filter(other -> !other.equals(room(type)))
              .forEach(used::add);
        });
    return uses;
  }

  private static boolean isInRoom(JavaClass type) {
    return type.getPackageName().startsWith(SERVER);
  }

  private static String room(JavaClass type) {
    return type.getPackageName().substring(SERVER.length());
  }

  @Test
  void theTableSaysWhatUsesWhat() {
    assertThat(new TreeMap<>(table())).isEqualTo(code());
  }

  @Test
  void nothingUsesWhatStandsAboveIt() {
    List<String> rooms = List.copyOf(table().keySet());
    assertThat(table())
        .allSatisfy((room, used) ->
            assertThat(used)
                .allMatch(other -> rooms.indexOf(other) > rooms.indexOf(room), "below " + room));
  }
}
