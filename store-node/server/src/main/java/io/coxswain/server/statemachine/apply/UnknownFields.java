package io.coxswain.server.statemachine.apply;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import java.util.List;

/// Keeps unknown protobuf fields out of the Raft log. This version would ignore them while a newer
/// member might act on them, and the members would diverge.
final class UnknownFields {
  private UnknownFields() {}

  /// The message without unknown fields at any depth; the same object if it has none.
  static Message removeFrom(Message message) {
    if (!existIn(message)) {
      return message;
    }
    Message.Builder known =
        message.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            List<Message> parts =
                nestedMessages(value).stream().map(UnknownFields::removeFrom).toList();
            known.setField(field, field.isRepeated() ? parts : parts.getFirst());
          }
        });
    return known.build();
  }

  /// Whether a message has unknown fields at any depth. Avoids reflection for common requests.
  static boolean existIn(Message message) {
    if (!message.getUnknownFields().isEmpty()) {
      return true;
    }
    return switch (message) {
      case PutRequest _, DeleteRangeRequest _, RangeRequest _, Compare _ -> false;
      case TxnRequest txn ->
          existIn(txn.getCompareList())
              || existIn(txn.getSuccessList())
              || existIn(txn.getFailureList());
      case RequestOp op ->
          switch (op.getRequestCase()) {
            case REQUEST_PUT -> existIn(op.getRequestPut());
            case REQUEST_DELETE_RANGE -> existIn(op.getRequestDeleteRange());
            case REQUEST_RANGE -> existIn(op.getRequestRange());
            case REQUEST_TXN -> existIn(op.getRequestTxn());
            case REQUEST_NOT_SET -> false;
          };
      default ->
          message.getAllFields().values().stream()
              .anyMatch(value -> existIn(nestedMessages(value)));
    };
  }

  private static boolean existIn(List<? extends Message> messages) {
    for (Message message : messages) {
      if (existIn(message)) {
        return true;
      }
    }
    return false;
  }

  /// The messages in the value of a field.
  private static List<Message> nestedMessages(Object value) {
    List<?> values = value instanceof List<?> repeated ? repeated : List.of(value);
    return values.stream().filter(Message.class::isInstance).map(Message.class::cast).toList();
  }
}
