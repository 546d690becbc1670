package io.coxswain.server.oracle;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.server.base.keys.KeyRange;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;

/// The steps of one seed: sensible and arbitrary requests in turn, and between them watches, renewals, alarms and etcdctl.
final class DrawnSteps implements RandomRequests.Asked {
  private static final List<String> FORMATS = List.of("simple", "json", "fields");

  /// A dollar stands for a key, a hash for a small number.
  private static final List<String> COMMANDS =
      List.of(
          "put $ $ --prev-kv",
          "put $ $ --lease=#",
          "get $",
          "get $ $ --hex",
          "get k --prefix --limit=# --sort-by=MODIFY --order=DESCEND",
          "get $ --from-key --keys-only",
          "get k --prefix --stream",
          "get $ --rev=#",
          "del $ --prev-kv",
          "txn",
          "lease keep-alive --once #",
          "lease revoke #",
          "role get a",
          "role list",
          "user list",
          "auth status",
          "alarm list");

  private final Random random;
  private final RandomRequests sensible;
  private final ArbitraryRequests arbitrary;
  private final List<String> users;
  private final List<Step> steps = new ArrayList<>();

  /// After a compaction at revision 0, etcd answers `HashKV` of the current revision with what it hashed then. So a seed has one or the other.
  private final boolean hashes;

  /// etcd tells a caller without the right of the alarm; we refuse that caller first. So root asks.
  private boolean alarmed;

  private DrawnSteps(long seed, List<String> users) {
    this.random = new Random(seed);
    this.sensible = new RandomRequests(random.nextLong());
    this.arbitrary = new ArbitraryRequests(random);
    this.users = users;
    this.hashes = seed % 4 != 1;
  }

  /// At least `count`.
  ///
  /// @param users who asks, drawn for each step; the first may do everything
  static List<Step> of(long seed, List<String> users, int count) {
    DrawnSteps drawn = new DrawnSteps(seed, users);
    while (drawn.steps.size() < count) {
      drawn.drawRequests();
      drawn.drawOthers();
    }
    drawn.steps.add(new Step.EndWatches());
    return drawn.steps;
  }

  private void drawRequests() {
    sensible.ask(this);
    arbitrary.ask(this);
  }

  private void drawOthers() {
    int kind = random.nextInt(200);
    if (kind < 6) {
      addWatch(sensible.watch());
    } else if (kind < 8) {
      addWatch(arbitrary.watch());
    } else if (kind < 16) {
      var renewal = LeaseKeepAliveRequest.newBuilder().setID(random.nextInt(6)).build();
      steps.add(call("LeaseKeepAlive", renewal, false, anybody()));
    } else if (kind < 20) {
      steps.add(etcdctl());
    } else if (kind < 21) {
      underAlarm(random.nextBoolean() ? AlarmType.NOSPACE : AlarmType.CORRUPT);
    }
  }

  private void addWatch(WatchCreateRequest request) {
    steps.add(new Step.Watch(request, senderOf(hasEmptyRange(request))));
  }

  private void underAlarm(AlarmType type) {
    for (AlarmAction action :
        List.of(AlarmAction.ACTIVATE, AlarmAction.GET, AlarmAction.DEACTIVATE)) {
      drawRequests();
      drawRequests();
      var request = AlarmRequest.newBuilder().setAction(action).setAlarm(type).build();
      steps.add(call("Alarm", request, random.nextBoolean(), users.getFirst()));
      alarmed = action != AlarmAction.DEACTIVATE;
    }
  }

  private Step etcdctl() {
    String command = COMMANDS.get(random.nextInt(COMMANDS.size()));
    String line =
        "%s --write-out=%s".formatted(command, FORMATS.get(random.nextInt(FORMATS.size())));
    List<String> words = List.of(filled(line).split(" ", -1));
    boolean emptyRange = command.startsWith("get $ $") && words.get(2).compareTo(words.get(1)) <= 0;
    return new Step.Etcdctl(
        words,
        command.equals("txn")
            ? filled("version(\"$\") > \"#\"\n\nput $ $\n\nget $\ndel $\n\n")
            : "",
        senderOf(emptyRange));
  }

  private String filled(String pattern) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      switch (pattern.charAt(i)) {
        case '$' -> text.append('k').append((char) ('a' + random.nextInt(8)));
        case '#' -> text.append(random.nextInt(5));
        default -> text.append(pattern.charAt(i));
      }
    }
    return text.toString();
  }

  @Override
  public <Q extends Message, R extends Message> void ask(MethodDescriptor<Q, R> method, Q request) {
    if (request instanceof HashKVRequest && !hashes) {
      return;
    }
    if (request instanceof CompactionRequest compaction) {
      if (compaction.getRevision() == 0 && hashes) {
        return;
      }
      steps.add(new Step.EndWatches()); // else it is left to chance who is overtaken
    }
    // We refuse a caller without the right before we look at these; etcd looks first.
    boolean byRoot =
        request instanceof MemberAddRequest
            || request.equals(AuthUserGetRequest.getDefaultInstance());
    // Given a sort target and no order, etcd sorts each chunk of a stream by itself.
    boolean streamed =
        request instanceof RangeRequest range
            && (range.getSortTargetValue() == 0 || range.getSortOrderValue() != 0)
            && random.nextInt(4) == 0;
    steps.add(
        call(
            streamed ? "RangeStream" : String.valueOf(method.getBareMethodName()),
            request,
            !streamed && random.nextInt(4) == 0,
            byRoot ? users.getFirst() : senderOf(hasEmptyRange(request))));
  }

  private static Step call(String method, Message request, boolean json, String user) {
    return new Step.Call(RequestLines.method(method), request, json, user);
  }

  /// Whether etcd permits a user an empty range depends on the shape of its tree of permissions, so root sends those.
  /// `oracle/auth.txt` has fixed cases for other users.
  private String senderOf(boolean emptyRange) {
    String user = anybody();
    return emptyRange && !user.isEmpty() ? users.getFirst() : user;
  }

  private static boolean hasEmptyRange(Object value) {
    return switch (value) {
      case RangeRequest range -> isEmpty(range.getKey(), range.getRangeEnd());
      case DeleteRangeRequest delete -> isEmpty(delete.getKey(), delete.getRangeEnd());
      case Compare compare -> isEmpty(compare.getKey(), compare.getRangeEnd());
      case WatchCreateRequest watch -> isEmpty(watch.getKey(), watch.getRangeEnd());
      case Message message -> hasEmptyRange(message.getAllFields().values());
      case Collection<?> values -> values.stream().anyMatch(DrawnSteps::hasEmptyRange);
      default -> false;
    };
  }

  private static boolean isEmpty(ByteString key, ByteString rangeEnd) {
    return KeyRange.of(key, rangeEnd).isEmpty();
  }

  private String anybody() {
    return users.get(random.nextInt(alarmed ? 1 : users.size()));
  }
}
