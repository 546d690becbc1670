package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.deleteOp;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static io.coxswain.server.statemachine.apply.StateWorld.rangeOp;
import static io.coxswain.server.statemachine.apply.StateWorld.valueIs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.common.io.Resources;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportedChange;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.raft.Bytes;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Requests reach the Raft log only in a form that every member can apply, while members of different versions run.
class RequestEncoderTest {
  private static final UnknownFieldSet UNKNOWN =
      UnknownFieldSet.newBuilder()
          .addField(777, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  @Test
  void aKindOfAHigherLevelIsRefused() {
    FeatureLevelChange change = FeatureLevelChange.newBuilder().setLevel(2).build();
    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(() -> encode(RequestKind.FEATURE_LEVEL, change))
        .matches(refused -> refused.error() == WireError.NOT_CAPABLE);

    Bytes allowed =
        RequestEncoder.encode(
            FeatureLevel.TWO, 1, 2, Caller.MEMBER, RequestKind.FEATURE_LEVEL, change);
    assertThat(Request.decode(allowed, 1).command().request()).isEqualTo(change);
  }

  @Test
  void anUnknownFieldIsDroppedAtEveryPlaceOfATransaction() {
    TxnRequest inner =
        TxnRequest.newBuilder()
            .addCompare(valueIs("a", "1"))
            .addSuccess(putOp("a", "2"))
            .addSuccess(rangeOp("a", 0))
            .addFailure(deleteOp("a", ""))
            .build();
    TxnRequest txn =
        inner.toBuilder().addFailure(RequestOp.newBuilder().setRequestTxn(inner)).build();

    assertThat(withOneUnknownField(txn))
        .hasSize(17)
        .allSatisfy(sent -> assertThat(encode(RequestKind.TXN, sent)).isEqualTo(txn));
  }

  @Test
  void anUnknownFieldIsDroppedFromOtherRequests() {
    Message grant =
        AuthRoleGrantPermissionRequest.newBuilder()
            .setName("reader")
            .setPerm(Permission.newBuilder().setKey(StateWorld.bytes("a")))
            .build();
    assertThat(withOneUnknownField(grant))
        .hasSize(2)
        .allSatisfy(sent ->
            assertThat(encode(RequestKind.AUTH_ROLE_GRANT_PERMISSION, sent)).isEqualTo(grant));
  }

  @Test
  void anUnknownFieldIsDroppedFromAnImportedChange() {
    Message put = InternalRaftRequest.newBuilder().setPut(putOf("a", "1")).build();
    assertThat(withOneUnknownField(put))
        .hasSize(2)
        .allSatisfy(sent ->
            assertThat(ImportGate.validateAndTruncate(importing(sent))).isEqualTo(importing(put)));
  }

  /// A released member ignores a field that it does not know, and so computes another state. If this fails, give the new field a feature
  /// level, keep it out of the log below that level (decision 052), and add it to the file under that level.
  @Test
  void everyFieldOfALogEntryHasAFeatureLevel() throws IOException {
    Set<String> fields = new TreeSet<>();
    collect(InternalRaftRequest.getDescriptor(), fields);
    List<String> recorded =
        Resources.readLines(Resources.getResource("log-entry-fields.txt"), StandardCharsets.UTF_8);

    assertThat(fields)
        .containsExactlyInAnyOrderElementsOf(
            recorded.stream().filter(line -> !line.isEmpty() && !line.startsWith("#")).toList());
  }

  private static void collect(Descriptor type, Set<String> names) {
    for (FieldDescriptor field : type.getFields()) {
      if (names.add(field.getFullName() + " " + field.getNumber())) {
        switch (field.getJavaType()) {
          case MESSAGE -> collect(field.getMessageType(), names);
          case ENUM ->
              field
                  .getEnumType()
                  .getValues()
                  .forEach(value -> names.add(value.getFullName() + " " + value.getNumber()));
          default -> {}
        }
      }
    }
  }

  private static ImportRequest importing(Message change) {
    return ImportRequest.newBuilder()
        .addChanges(ImportedChange.newBuilder().setRequest(change.toByteString()))
        .build();
  }

  private static Object encode(RequestKind kind, Message request) {
    return Request.decode(
            RequestEncoder.encode(FeatureLevel.LOWEST, 1, 2, Caller.MEMBER, kind, request), 1)
        .command()
        .request();
  }

  /// One variant for the message itself and for each message in it.
  private static List<Message> withOneUnknownField(Message message) {
    List<Message> variants = new ArrayList<>();
    variants.add(message.toBuilder().setUnknownFields(UNKNOWN).build());
    for (FieldDescriptor field : message.getAllFields().keySet()) {
      if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
        continue;
      }
      for (int i = 0; i < (field.isRepeated() ? message.getRepeatedFieldCount(field) : 1); i++) {
        Object part =
            field.isRepeated() ? message.getRepeatedField(field, i) : message.getField(field);
        for (Message changed : withOneUnknownField((Message) part)) {
          Message.Builder variant = message.toBuilder();
          variants.add(
              (field.isRepeated()
                      ? variant.setRepeatedField(field, i, changed)
                      : variant.setField(field, changed))
                  .build());
        }
      }
    }
    return variants;
  }
}
