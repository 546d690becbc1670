package io.coxswain.trials.scenario;

import io.coxswain.history.KvHistory;
import io.coxswain.history.kv.Event;
import io.coxswain.history.kv.EventHistory;
import io.coxswain.history.kv.KeyState;
import io.coxswain.history.kv.KvOperation;
import io.coxswain.history.kv.Outcome;
import io.coxswain.history.kv.Request;
import io.coxswain.history.watch.KeyRange;
import io.coxswain.history.watch.WatchLog;
import io.coxswain.history.watch.WatchRequest;
import io.coxswain.history.watch.WatchResponse;
import io.coxswain.trials.TrialFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks the history of clients that run in other processes. The arguments are their logs, in the format of `testing/bench/client_log.py`.
public final class CheckClientLogs {
  private final KvHistory history = new KvHistory();
  private final List<Event> stored = new ArrayList<>();
  private final Map<String, WatchRequest> watches = new HashMap<>();
  private final Map<String, List<WatchResponse>> responses = new HashMap<>();

  private CheckClientLogs() {}

  public static void main(String[] files) throws IOException {
    CheckClientLogs logs = new CheckClientLogs();
    for (String file : files) {
      Files.readAllLines(Path.of(file)).forEach(logs::read);
    }
    System.out.println(logs.check());
  }

  private void read(String line) {
    String[] fields = line.split(" ", 6);
    switch (fields[0]) {
      case "put" -> addOperation(Request.put(fields[3], fields[1]), fields);
      case "get", "stream" -> addOperation(Request.get(fields[3]), fields);
      case "watch" ->
          watches.put(
              fields[1],
              new WatchRequest(
                  KeyRange.ofPrefix(fields[2]),
                  Long.parseLong(fields[3]) + 1,
                  Set.of(Event.Kind.values()),
                  false));
      case "event" ->
          responses
              .computeIfAbsent(fields[1], _ -> new ArrayList<>())
              .add(new WatchResponse.Events(List.of(Event.of(state(fields[3]))), false));
      case "stored" -> stored.add(Event.of(state(fields[1])));
      case "ended", "flaw", "lost" -> {}
      default -> throw new TrialFailed("not a record: " + line);
    }
  }

  /// The requests of an application overlap, so each counts as a client.
  private void addOperation(Request request, String[] fields) {
    Outcome outcome =
        fields[4].equals("failed")
            ? new Outcome.Unknown(fields[5])
            : new Outcome.Answered(Long.parseLong(fields[4]), true, List.of(state(fields[5])));
    history.add(
        new KvOperation(
            fields[0] + fields[1],
            request,
            Long.parseLong(fields[1]),
            Long.parseLong(fields[2]),
            outcome));
  }

  private static KeyState state(String text) {
    String[] parts = text.split(",", -1);
    return new KeyState(
        parts[0],
        parts[1],
        Long.parseLong(parts[2]),
        Long.parseLong(parts[3]),
        Long.parseLong(parts[4]));
  }

  private String check() {
    watches.forEach((name, request) ->
        history.add(
            new WatchLog(
                name,
                request,
                request.startRevision() - 1,
                responses.getOrDefault(name, List.of()))));
    TrialFailed.unlessRight("the history", history.judge(EventHistory.ofEmptyStore(stored)));
    return "%d requests, %d watches and %d events pass the linearizability and watch checks"
        .formatted(history.operations().size(), watches.size(), stored.size());
  }
}
