package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;
import static io.coxswain.server.sim.model.KeyHistory.isWithin;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.WatchCancelRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchCreateRequest.FilterType;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchProgressRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedWorld;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.model.KeyModel;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.Reply;
import io.coxswain.server.sim.rpc.SimulatedCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// One watch with random options. It must receive exactly the model's events, in order.
final class CheckedWatch implements SimulatedCall.Receiver {
  private static final long LIFE_NANOS_MAX = 8_000_000_000L;

  private final Session session;
  private final Coverage coverage;
  private final LogModel log;
  private final String user;
  private final WatchCreateRequest request;
  private final long appliedAtStart;
  private final SimulatedCall call;
  private final List<Event> fragments = new ArrayList<>();

  /// All events through this revision have arrived.
  private long through;

  private WatchRequest cancellation = WatchRequest.getDefaultInstance();
  private boolean cancelled;

  CheckedWatch(Session session, Coverage coverage, SimulatedHost host) {
    this.session = session;
    this.coverage = coverage;
    this.log = session.model().log();
    this.user = session.client().knownAs(session.anyUser());
    this.request = draw(session);
    this.appliedAtStart = host.core().orElseThrow().state().appliedMetadata().index();
    this.call = session.client().open(host, user, WatchGrpc.getWatchMethod(), this);
  }

  private static WatchCreateRequest draw(Session session) {
    SeededRandomness random = session.random();
    ByteString key = session.key();
    WatchCreateRequest.Builder watch =
        WatchCreateRequest.newBuilder()
            .setKey(key)
            .setRangeEnd(random.chance(0.5) ? UNBOUNDED : session.endFrom(key))
            .setStartRevision(random.chance(0.6) ? session.revision() : 0)
            .setPrevKv(random.chance(0.5))
            .setProgressNotify(random.chance(0.5))
            .setFragment(random.chance(0.5))
            .setWatchId(random.below(3));
    return (random.chance(0.3) ? watch.addFiltersValue(random.below(2)) : watch).build();
  }

  void start() {
    call.send(creation());
    session.cluster().world().after(LIFE_NANOS_MAX, call::cancel);
  }

  private WatchRequest creation() {
    return WatchRequest.newBuilder().setCreateRequest(request).build();
  }

  private static WatchRequest progress() {
    return WatchRequest.newBuilder()
        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
        .build();
  }

  @Override
  public void onMessage(Message message) {
    WatchResponse response = (WatchResponse) message;
    if (cancelled) {
      assertThat(response.getEventsCount()).as("events of a cancelled watch").isZero();
    } else if (response.getCanceled()) {
      onCancelled(response);
    } else if (response.getCreated()) {
      onCreated(response);
    } else {
      fragments.addAll(response.getEventsList());
      if (!response.getFragment()) {
        coverage.checked(WatchGrpc.getWatchMethod(), fragments.isEmpty() ? progress() : creation());
        requireEventsThrough(
            fragments.isEmpty()
                ? response.getHeader().getRevision()
                : fragments.getLast().getKv().getModRevision());
      }
    }
  }

  private void onCreated(WatchResponse response) {
    assertThat(response.getWatchId()).isEqualTo(request.getWatchId());
    assertThat(denials()).as("a watch of '%s' is created", user).contains(Optional.empty());
    through =
        request.getStartRevision() > 0
            ? request.getStartRevision() - 1
            : response.getHeader().getRevision();
    SimulatedWorld world = session.cluster().world();
    world.after(session.random().below(LIFE_NANOS_MAX), () -> call.send(progress()));
    world.after(
        session.random().below(2 * LIFE_NANOS_MAX),
        () -> {
          cancellation =
              WatchRequest.newBuilder()
                  .setCancelRequest(
                      WatchCancelRequest.newBuilder().setWatchId(request.getWatchId()))
                  .build();
          call.send(cancellation);
        });
  }

  private List<Optional<WireError>> denials() {
    return log.since(appliedAtStart).stream()
        .map(step -> step.state().denial(user, request))
        .distinct()
        .toList();
  }

  private void onCancelled(WatchResponse response) {
    cancelled = true;
    String reason = response.getCancelReason();
    if (response.getCompactRevision() > 0) {
      assertThat(response.getCompactRevision())
          .as("the compacted revision that ends a watch")
          .isGreaterThan(request.getPrevKv() ? through : through + 1)
          .isLessThanOrEqualTo(log.state().keys().compacted());
    } else if (reason.isEmpty()) {
      assertThat(cancellation.hasCancelRequest()).as("the client has cancelled the watch").isTrue();
      coverage.checked(WatchGrpc.getWatchMethod(), cancellation);
    } else {
      List<WireError> possible =
          new ArrayList<>(List.of(WireError.INVALID_AUTH_TOKEN, WireError.TOO_MANY_REQUESTS));
      denials().forEach(denial -> denial.ifPresent(possible::add));
      assertThat(possible)
          .as("reasons for \"%s\"", reason)
          .anyMatch(error -> reason.contains(error.text()));
    }
  }

  private void requireEventsThrough(long revision) {
    assertThat(log.since(appliedAtStart))
        .as("the steps after which '%s' is sent revision %d", user, revision)
        .anyMatch(step ->
            step.state().keys().revision() >= revision
                && step.state().denial(user, request).isEmpty());
    KeyModel keys = log.state().keys();
    List<Event> expected =
        keys.history().events(through, revision).stream()
            .filter(event -> isWatched(event) && !wasCompactedAway(event, keys))
            .toList();
    if (expected.size() != fragments.size()
        || !IntStream.range(0, expected.size())
            .allMatch(i -> matches(fragments.get(i), expected.get(i), keys))) {
      throw new AssertionError(
          "a watch differs from the model%n%s after revision %d, through %d%nexpected %s%nbut was %s"
              .formatted(
                  Reply.describe(request),
                  through,
                  revision,
                  Lists.transform(expected, Reply::describe),
                  Lists.transform(fragments, Reply::describe)));
    }
    through = Math.max(through, revision);
    fragments.clear();
  }

  /// As in etcd, a compaction at a revision removes a put that the same revision has deleted.
  private boolean wasCompactedAway(Event event, KeyModel keys) {
    KeyValue put = event.getKv();
    return event.getType() == Event.EventType.PUT
        && put.getModRevision() <= keys.compacted()
        && keys.history().range(put.getKey(), ByteString.EMPTY, put.getModRevision()).isEmpty()
        && fragments.stream().map(Event::getKv).noneMatch(put::equals);
  }

  private boolean isWatched(Event event) {
    FilterType excluding =
        event.getType() == Event.EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE;
    return isWithin(event.getKv().getKey(), request.getKey(), request.getRangeEnd())
        && !request.getFiltersList().contains(excluding);
  }

  /// The previous value is that of the revision before, also if the key changes twice. It may be missing only at a compacted start revision.
  private boolean matches(Event received, Event change, KeyModel keys) {
    long revision = change.getKv().getModRevision();
    Event.Builder expected = change.toBuilder().clearPrevKv();
    if (request.getPrevKv()
        && change.hasPrevKv()
        && (received.hasPrevKv()
            || revision > Math.min(keys.compacted(), request.getStartRevision()))) {
      keys.history()
          .range(change.getKv().getKey(), ByteString.EMPTY, revision - 1)
          .forEach(expected::setPrevKv);
    }
    return received.equals(expected.build());
  }

  @Override
  public void onClose(Status status) {
    if (status.getCode() != Status.Code.CANCELLED && status.getCode() != Status.Code.UNAVAILABLE) {
      assertThat(WireError.of(status).orElse(null))
          .as("a watch stream ends with %s", status)
          .isIn(WireError.NOT_SUPPORTED_FOR_LEARNER, WireError.TOO_MANY_REQUESTS);
    }
  }
}
