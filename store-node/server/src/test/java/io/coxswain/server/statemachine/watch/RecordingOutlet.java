package io.coxswain.server.statemachine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.limits.memory.Holder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A client that writes down what it hears, and takes only so many notices before it wants a pause.
final class RecordingOutlet implements WatchOutlet {
  private final List<Notice> heard = new ArrayList<>();
  private int room = Integer.MAX_VALUE;

  private boolean joinsFragments;
  private Holder holder = Holder.INTERNAL;
  private final Set<ByteString> forbiddenKeys = new HashSet<>();
  private boolean ended;
  private boolean midResponse;

  /// The most events that one message can hold.
  int eventsPerMessageMax = Integer.MAX_VALUE;

  /// The result of [#unreadNanos()].
  long unreadNanos;

  /// Whether the lane may abort the stream.
  boolean expectsAbort;

  boolean aborted;

  static RecordingOutlet ofUser(String user) {
    RecordingOutlet outlet = new RecordingOutlet();
    outlet.holder = Holder.user(user);
    return outlet;
  }

  static RecordingOutlet ofGoClient() {
    RecordingOutlet outlet = new RecordingOutlet();
    outlet.joinsFragments = true;
    return outlet;
  }

  @Override
  public boolean joinsFragments() {
    return joinsFragments;
  }

  /// Hears a response when its last piece arrives, and takes a pause for each piece.
  @Override
  public Optional<PiecewiseResponse> newPiecewiseResponse(long watchId, long revision) {
    List<Event> reserved = new ArrayList<>();
    List<Event> sent = new ArrayList<>();
    return Optional.of(
        new PiecewiseResponse() {
          @Override
          public boolean tryReserve(List<Event> events) {
            reserved.addAll(events);
            return reserved.size() <= eventsPerMessageMax;
          }

          @Override
          public void send(List<Event> events, boolean last) {
            assertThat(isReady()).as("the client is ready for a piece").isTrue();
            sent.addAll(events);
            room--;
            midResponse = !last;
            if (last) {
              assertThat(sent.equals(reserved)).as("the length is as announced").isTrue();
              heard.add(new Notice.Events(watchId, revision, sent, false));
            }
          }
        });
  }

  @Override
  public WatchAccount account() {
    return () -> holder;
  }

  void forbid(String key) {
    forbiddenKeys.add(ByteString.copyFromUtf8(key));
  }

  @Override
  public boolean mayRead(WatchStream.WatchSpec spec) {
    return !forbiddenKeys.contains(spec.key());
  }

  @Override
  public Optional<WatchStream.ResumeRule> resumeRule() {
    return joinsFragments ? Optional.of(WatchStream.ResumeRule.AFTER_PROGRESS) : Optional.empty();
  }

  @Override
  public void endUnauthorized() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  /// Takes `notices` more, then is not ready.
  void takeOnly(int notices) {
    room = notices;
  }

  @Override
  public boolean isReady() {
    return room > 0;
  }

  @Override
  public long unreadNanos() {
    return unreadNanos;
  }

  @Override
  public void abort() {
    assertThat(expectsAbort).as("an abort is expected").isTrue();
    aborted = true;
  }

  @Override
  public void send(Notice notice) {
    assertThat(midResponse).as("%s comes between two pieces", notice.getClass()).isFalse();
    heard.add(notice);
    room--;
  }

  List<Notice> heard() {
    return heard;
  }

  /// What was heard since this was last called.
  List<Notice> takeHeard() {
    List<Notice> taken = List.copyOf(heard);
    heard.clear();
    return taken;
  }

  /// All events of a watcher as `revision key`, deletions with a minus, in the order heard.
  List<String> eventsOf(long watchId) {
    return heard.stream()
        .filter(Notice.Events.class::isInstance)
        .map(Notice.Events.class::cast)
        .filter(notice -> notice.watchId() == watchId)
        .flatMap(notice -> notice.events().stream())
        .map(RecordingOutlet::describe)
        .toList();
  }

  static String describe(Event event) {
    String sign = event.getType() == Event.EventType.DELETE ? "-" : "";
    return event.getKv().getModRevision() + " " + sign + event.getKv().getKey().toStringUtf8();
  }
}
