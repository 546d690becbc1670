package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.deleteOp;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static io.coxswain.server.statemachine.apply.StateWorld.rangeOp;
import static io.coxswain.server.statemachine.apply.StateWorld.valueIs;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportResponse;
import io.coxswain.api.migration.ImportedChange;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.sim.SampleMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// An entry of etcd's log on its way into a cluster in import mode: it is rejected, or every member can apply it.
public final class ImportTarget implements FuzzTarget {
  private final StateWorld world;
  private long sequence = 1;

  public ImportTarget(Path directory) throws IOException {
    world = new StateWorld(directory);
    world.beginImport();
  }

  @Override
  public List<byte[]> examples() {
    List<InternalRaftRequest.Builder> requests = new ArrayList<>();
    for (FieldDescriptor field : InternalRaftRequest.getDescriptor().getFields()) {
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        Message empty = InternalRaftRequest.newBuilder().newBuilderForField(field).build();
        requests.add(InternalRaftRequest.newBuilder().setField(field, empty));
        SampleMessages.of(empty)
            .forEach(one -> requests.add(InternalRaftRequest.newBuilder().setField(field, one)));
      }
    }
    for (List<RequestOp> operations :
        List.of(
            List.of(StateWorld.invalidRangeOp()),
            List.of(RequestOp.getDefaultInstance()),
            List.of(putOp("k", "1"), putOp("k", "2"), rangeOp("k", 0)),
            List.of(putOp("k", "1"), deleteOp("a", "z"), putOp("k", "2")))) {
      requests.add(
          InternalRaftRequest.newBuilder()
              .setTxn(
                  TxnRequest.newBuilder()
                      .addCompare(valueIs("k", "1"))
                      .addAllSuccess(operations)
                      .addAllFailure(operations)));
    }
    return requests.stream().map(request -> request.build().toByteArray()).toList();
  }

  @Override
  public void take(byte[] input) {
    ImportRequest admitted;
    try {
      admitted =
          ImportGate.validateAndTruncate(
              ImportRequest.newBuilder()
                  .setSequence(sequence)
                  .addChanges(ImportedChange.newBuilder().setRequest(ByteString.copyFrom(input)))
                  .build());
    } catch (IllegalArgumentException rejected) {
      return;
    }
    ImportResponse response =
        (ImportResponse) world.done(request -> request.setCoxswainImport(admitted));
    if (response.getState().getSequence() != ++sequence) {
      throw new AssertionError("the change was not applied: " + response);
    }
  }

  @Override
  public void close() {
    try {
      world.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
