package io.coxswain.server.oracle;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.backup.archive.Scratch;
import io.coxswain.server.gateway.JsonPaths;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// `store-node/differential`: requests drawn from a seed go to a fresh etcd and a fresh member, until the first answers that differ. Then the requests
/// before are thinned out while the two still differ. Every third seed has authentication on.
public final class Differential {
  static final int REQUESTS = 2000;
  private static final int SHRINK_RUNS_MAX = 24;
  private static final Pattern JSON_NAME = Pattern.compile("\"\\w+\":");
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final long seed;
  private final boolean authenticated;

  /// @param user empty: nobody
  record Step(
      MethodDescriptor<Message, Message> method, Message request, boolean json, String user) {
    /// A line for `oracle/requests.txt`.
    String line() {
      return "%s %s # %s %s"
          .formatted(
              method.getBareMethodName(),
              TextFormat.printer().emittingSingleLine(true).printToString(request),
              json ? "JSON" : "gRPC",
              user);
    }
  }

  /// @param steps the last one was answered differently
  record Difference(List<Step> steps, String answers) {
    String text() {
      return steps.stream().map(Step::line).collect(Collectors.joining("\n")) + answers;
    }
  }

  Differential(long seed) {
    this.seed = seed;
    this.authenticated = seed % 3 == 0;
  }

  /// Takes the number of requests and the first seed.
  public static void main(String[] arguments) throws Exception {
    long first = Long.parseLong(arguments[1]);
    long seeds = Math.ceilDiv(Long.parseLong(arguments[0]), REQUESTS);
    for (long seed = first; seed < first + seeds; seed++) {
      Optional<String> found = new Differential(seed).run();
      if (found.isPresent()) {
        System.out.printf("seed %d, which belongs into DifferentialTest:%n%s%n", seed, found.get());
        System.exit(1);
      }
    }
    System.out.printf(
        "%d requests of seeds %d to %d were answered as by etcd%n",
        seeds * REQUESTS, first, first + seeds - 1);
    System.exit(0);
  }

  /// Empty if all answers were equal.
  Optional<String> run() throws Exception {
    Optional<Difference> found = play(draw());
    return found.isEmpty() ? Optional.empty() : Optional.of(shrink(found.get()).text());
  }

  private List<Step> draw() {
    Random random = new Random(seed);
    RandomRequests sensible = new RandomRequests(random.nextLong());
    ArbitraryRequests arbitrary = new ArbitraryRequests(random);
    List<String> users =
        authenticated ? List.of("root", "root", "root", "ann", "ann", "") : List.of("");
    List<Step> steps = new ArrayList<>();
    RandomRequests.Asked noted =
        new RandomRequests.Asked() {
          @Override
          public <Q extends Message, R extends Message> void ask(
              MethodDescriptor<Q, R> method, Q request) {
            // We refuse a caller without the right before we look at these; etcd looks first.
            boolean byRoot =
                request instanceof MemberAddRequest
                    || request.equals(AuthUserGetRequest.getDefaultInstance());
            steps.add(
                new Step(
                    RequestLines.method(String.valueOf(method.getBareMethodName())),
                    request,
                    random.nextInt(4) == 0,
                    users.get(random.nextInt(byRoot ? 1 : users.size()))));
          }
        };
    while (steps.size() < REQUESTS) {
      sensible.ask(noted);
      arbitrary.ask(noted);
    }
    return steps;
  }

  /// Leaves out ever smaller runs of steps (delta debugging).
  private Difference shrink(Difference found) throws Exception {
    Difference smallest = found;
    int runs = 0;
    for (int length = found.steps().size() - 1; length > 0; length /= 2) {
      for (int from = 0;
          from + length < smallest.steps().size() && runs < SHRINK_RUNS_MAX;
          runs++) {
        List<Step> fewer = new ArrayList<>(smallest.steps());
        fewer.subList(from, from + length).clear();
        Optional<Difference> still = play(fewer);
        smallest = still.orElse(smallest);
        from += still.isPresent() ? 0 : length;
      }
    }
    return smallest;
  }

  private Optional<Difference> play(List<Step> steps) throws Exception {
    try (Scratch scratch = Scratch.in(Path.of(System.getProperty("java.io.tmpdir")));
        Sides sides =
            new Sides(
                scratch.directory(),
                "--bcrypt-cost=4",
                "--auth-token-ttl=3600",
                "--heartbeat-interval=20",
                "--election-timeout=100")) {
      for (String line : authenticated ? AuthOracleTest.ROOT_AND_ANN : List.<String>of()) {
        RequestLines.ask(sides, line);
      }
      Map<String, String> theirs = tokens(sides.theirs);
      Map<String, String> ours = tokens(sides.ours);
      for (int i = 0; i < steps.size(); i++) {
        Step step = steps.get(i);
        sides.speakAs(theirs.get(step.user()), ours.get(step.user()));
        sides.compare(
            "",
            answer(sides.theirs, sides.urls().getFirst(), theirs, step),
            answer(sides.ours, sides.urls().getLast(), ours, step));

        if (!sides.differences().isEmpty()) {
          return Optional.of(
              new Difference(steps.subList(0, i + 1), sides.differences().getFirst()));
        }
      }
      return Optional.empty();
    }
  }

  private Map<String, String> tokens(ManagedChannel side) {
    return authenticated
        ? Map.of(
            "root", AuthOracleTest.logIn(side, "root"), "ann", AuthOracleTest.logIn(side, "ann"))
        : Map.of();
  }

  /// An etcd that has just started still tells the storage version 3.5.
  private static String answer(
      ManagedChannel side, String url, Map<String, String> tokens, Step step)
      throws IOException, InterruptedException {
    String text =
        step.json() ? post(url, tokens, step) : Sides.answer(side, step.method(), step.request());
    return text.replaceFirst("storageVersion: \\S+", "");
  }

  /// The answer, and the names that it was written with.
  private static String post(String url, Map<String, String> tokens, Step step)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + JsonPaths.of(step.method())))
            .timeout(Duration.ofSeconds(Sides.PATIENCE_SECONDS))
            .POST(HttpRequest.BodyPublishers.ofString(JsonFormat.printer().print(step.request())));
    Optional.ofNullable(tokens.get(step.user()))
        .ifPresent(token -> request.header("authorization", token));
    HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      return answer.statusCode() + answer.body().replace(", \"", ",\"");
    }
    var marshaller =
        (MethodDescriptor.PrototypeMarshaller<Message>) step.method().getResponseMarshaller();
    Message.Builder message =
        Objects.requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
    JsonFormat.parser().merge(answer.body(), message);
    return Canonical.text(message.build())
        + JSON_NAME
            .matcher(answer.body())
            .results()
            .map(name -> name.group())
            .distinct()
            .sorted()
            .toList();
  }
}
