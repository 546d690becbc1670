package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts [StoreProcess]es for the benchmarks and client suites, which are not written in Java. `testing/bin/members` describes the
/// protocol.
public final class MembersCommand {
  /// The values of each field, in their order.
  private final Map<String, List<String>> fields;

  private MembersCommand(String query) {
    fields =
        Stream.of(query.split("&", -1))
            .map(field -> field.split("=", 2))
            .collect(
                Collectors.groupingBy(
                    field -> field[0],
                    Collectors.mapping(
                        field -> URLDecoder.decode(field[1], UTF_8), Collectors.toList())));
  }

  /// The threads that wait for exits are daemons, so the JVM exits at the end of the input and kills the processes.
  public static void main(String[] arguments) {
    System.out.println("ready");
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .forEach(query -> new MembersCommand(query).start());
  }

  private void start() {
    StoreProcess process = new StoreProcess("member", Path.of(one("log")), arguments());
    process.useProgram(all("program"));
    process.useProductionOptions();
    all("variable").stream()
        .map(assignment -> assignment.split("=", 2))
        .forEach(variable -> process.setVariable(variable[0], variable[1]));
    try {
      process.start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Process started = process.started();
    System.out.println("started " + started.pid());
    var _ =
        started
            .onExit()
            .thenRun(
                () -> System.out.println("exited " + started.pid() + " " + started.exitValue()));
  }

  /// The URL flags come first, so that an argument can override one.
  private List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    if (fields.containsKey("client")) {
      arguments.addAll(
          new MemberUrls(one("client"), one("listen-peer"), one("advertised-peer"))
              .flags(one("initial-cluster")));
    }
    arguments.addAll(all("argument"));
    return arguments;
  }

  private List<String> all(String field) {
    return fields.getOrDefault(field, List.of());
  }

  private String one(String field) {
    if (all(field).size() != 1) {
      throw new HarnessFailure("The request needs exactly one field '%s'.".formatted(field));
    }
    return all(field).getFirst();
  }
}
