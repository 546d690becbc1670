package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Runs [Relay]s as a process, for the benchmarks and the local test cluster. `testing/bin/relay` describes the arguments.
public final class RelayCommand {
  private static final Set<String> OPTIONS = Set.of("--delay", "--stall", "--damage");
  private static final long STALL_PERIOD_MILLIS = 2000;

  /// Both directions of all connections share one rule.
  private static final Way ANY = new Way(Dialers.UNKNOWN, Dialers.UNKNOWN);

  private final LinkRules rules = new LinkRules();

  private RelayCommand() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> rest = List.of(arguments).subList(1, arguments.length);
    switch (arguments[0]) {
      case "forward" -> new RelayCommand().forward(rest);
      case "redirected" ->
          new RelayCommand()
              .redirected(Integer.parseInt(rest.getFirst()), options(rest.subList(1, rest.size())));
      default -> throw new IllegalArgumentException("unknown mode " + arguments[0]);
    }
  }

  private void forward(List<String> targetPorts) throws IOException {
    List<String> ports = new ArrayList<>();
    for (String target : targetPorts) {
      Relay relay = Relay.to(ANY.to(), Integer.parseInt(target), rules, new Dialers(Map::of));
      ports.add(Integer.toString(relay.port()));
    }
    System.out.println(String.join(" ", ports));
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(this::apply);
  }

  private void apply(String line) {
    if (line.equals("reset")) {
      rules.reset(ANY);
    } else {
      String[] nanos = line.split(" ", 2);
      rules.set(ANY, new Rule(false, Long.parseLong(nanos[0]), Long.parseLong(nanos[1])));
    }
    System.out.println("set");
  }

  private void redirected(int port, Map<String, String> options)
      throws IOException, InterruptedException {
    Duration delay = Duration.ofMillis(Long.parseLong(options.getOrDefault("--delay", "0")));
    long stallMillis = Long.parseLong(options.getOrDefault("--stall", "0"));
    rules.set(ANY, new Rule(false, delay.toNanos(), 0));
    rules.damageText(options.getOrDefault("--damage", ""));
    try (Relay _ =
        new Relay(
            new InetSocketAddress(port),
            rules,
            (dialled, onward) -> {
              InetSocketAddress target = Redirection.originalTarget(dialled);
              // The kernel has completed the handshake, which would have taken a round trip.
              Thread.sleep(delay.multipliedBy(2));
              Redirection.mark(onward);
              onward.socket().connect(target, Relay.CONNECT_MILLIS_MAX);
              return ANY;
            })) {
      // The stalls follow the wall clock, so that the relays of several pods stall together.
      while (true) {
        long phase = System.currentTimeMillis() % STALL_PERIOD_MILLIS;
        boolean stalled = phase < stallMillis;
        rules.set(ANY, new Rule(stalled, delay.toNanos(), 0));
        Thread.sleep((stalled ? stallMillis : STALL_PERIOD_MILLIS) - phase);
      }
    }
  }

  private static Map<String, String> options(List<String> words) {
    Map<String, String> options = new HashMap<>();
    for (int i = 0; i < words.size(); i += 2) {
      if (!OPTIONS.contains(words.get(i)) || i + 1 == words.size()) {
        throw new IllegalArgumentException(
            "expected one of %s and a value, but got %s".formatted(OPTIONS, words.get(i)));
      }
      options.put(words.get(i), words.get(i + 1));
    }
    return options;
  }
}
