package io.coxswain.server.sim.model;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestHeader;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The committed log of one cluster, with the expected result of each entry. It receives an entry before any member applies it.
public final class LogModel {
  private final NavigableMap<Long, Step> steps = new TreeMap<>();

  /// @param index the entry after which the cluster has this state
  public LogModel(long index, StateModel state) {
    steps.put(index, Step.idle(state));
  }

  /// The log of a cluster that keeps the entries through `index`, and continues differently.
  public LogModel forkAt(long index) {
    Step last = step(index);
    LogModel fork = new LogModel(index, last.state());
    fork.steps.putAll(steps.headMap(index));
    fork.steps.put(
        index, new Step(last.caller(), last.request(), last.reply(), last.state().fork()));
    return fork;
  }

  public long index() {
    return steps.lastKey();
  }

  public StateModel state() {
    return step(index()).state();
  }

  public Step step(long index) {
    return requireNonNull(steps.get(index), () -> "entry %d was never committed".formatted(index));
  }

  /// The steps from an entry to the newest one.
  public List<Step> since(long index) {
    return List.copyOf(steps.tailMap(index).values());
  }

  /// Applies an entry unless it is known.
  public void committed(Entry entry) {
    if (entry.index() > index()) {
      StateModel before = step(entry.index() - 1).state();
      steps.put(
          entry.index(),
          entry.payload() instanceof Payload.Command(Bytes bytes)
              ? apply(before, bytes)
              : Step.idle(before));
    }
  }

  private static Step apply(StateModel before, Bytes bytes) {
    InternalRaftRequest entry;
    try {
      entry = InternalRaftRequest.parseFrom(bytes.unwrap());
    } catch (InvalidProtocolBufferException malformed) {
      throw new AssertionError("a committed entry is malformed", malformed);
    }
    RequestHeader header = entry.getHeader();
    Caller caller =
        header.getCoxswainOwn()
            ? Caller.MEMBER
            : new Caller(header.getUsername(), header.getAuthRevision());
    FieldDescriptor field =
        Stream.of(RequestKind.values())
            .map(kind -> entry.getDescriptorForType().findFieldByNumber(kind.fieldNumber()))
            .filter(entry::hasField)
            .findFirst()
            .orElseThrow();
    return Step.apply(before, caller, (Message) entry.getField(field));
  }

  /// Every member must reach the model's error or revision. Only the proposer builds a response, and its client checks that.
  public void requireOutcome(Entry entry, Outcome outcome) {
    Step step = step(entry.index());
    boolean expected =
        switch (outcome) {
          case Outcome.Refused refused -> step.reply().equals(new Reply.Failure(refused.error()));
          case Outcome.RequestApplied answered ->
              step.reply() instanceof Reply.Success success
                  && success.revision() == answered.result().revision();
          case Outcome.ResponseOverLimit _, Outcome.EmptyEntryApplied _, Outcome.MembersChanged _ ->
              step.reply() instanceof Reply.Success;
        };
    if (!expected) {
      throw new AssertionError(
          "entry %d differs from the model%nexpected %s%nbut was %.500s"
              .formatted(entry.index(), step, outcome));
    }
  }
}
