package io.coxswain.server.oracle;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coxswain.api.election.CampaignRequest;
import io.coxswain.api.election.ProclaimRequest;
import io.coxswain.api.election.ResignRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DowngradeRequest;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.lock.LockRequest;
import io.grpc.MethodDescriptor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Requests of every unary method, filled in from their descriptors with no regard to sense: fields left out, numbers at their limits, enums that
/// nobody knows. Names are few, so that requests meet.
final class ArbitraryRequests {
  /// `Hash` is not etcd's value; scripts cover what changes who may ask, and `DrawnSteps` raises alarms that end again.
  private static final Set<String> LEFT_OUT = Set.of("Hash", "AuthEnable", "AuthDisable", "Alarm");

  private static final List<MethodDescriptor<Message, Message>> METHODS =
      RequestLines.methods()
          .filter(method ->
              method.getType() == MethodDescriptor.MethodType.UNARY
                  && !LEFT_OUT.contains(method.getBareMethodName()))
          .toList();
  private static final List<MethodDescriptor<Message, Message>> KV =
      Stream.of("Range", "Put", "Txn").map(RequestLines::method).toList();
  private static final int DEPTH_MAX = 4;

  private final Random random;

  ArbitraryRequests(Random random) {
    this.random = random;
  }

  void ask(RandomRequests.Asked asked) {
    MethodDescriptor<Message, Message> method = oneOf(random.nextInt(3) == 0 ? KV : METHODS);
    asked.ask(method, repeatable(fill(RequestLines.empty(method).newBuilderForType(), 0)));
  }

  /// Never under the id -1, which in answers means that there is no watch.
  WatchCreateRequest watch() {
    var watch = (WatchCreateRequest) fill(WatchCreateRequest.newBuilder(), 0);
    return watch.getWatchId() == -1 ? watch.toBuilder().clearWatchId().build() : watch;
  }

  /// Takes out what waits, expires, is left to chance, or differs on purpose (`docs/etcd-differences.md`).
  private Message repeatable(Message request) {
    long lease = 1L + random.nextInt(4);
    ByteString own = ByteString.copyFromUtf8("lock" + lease);
    return switch (request) {
      case LockRequest lock -> lock.toBuilder().setName(own).setLease(lease).build();
      case CampaignRequest campaign -> campaign.toBuilder().setName(own).setLease(lease).build();
      // A candidate may write its own key but not read the others'.
      case AuthRoleGrantPermissionRequest grant
          when grant.getPerm().getKey().toStringUtf8().startsWith("lock") ->
          grant.toBuilder()
              .setPerm(grant.getPerm().toBuilder().setKey(ByteString.copyFromUtf8("lock1")))
              .build();
      // Without a lease etcd grants one.
      case ProclaimRequest proclaim when proclaim.hasLeader() ->
          proclaim.toBuilder().setLeader(proclaim.getLeader().toBuilder().setLease(lease)).build();
      case ResignRequest resign when resign.hasLeader() ->
          resign.toBuilder().setLeader(resign.getLeader().toBuilder().setLease(lease)).build();
      // etcd takes what is no URL.
      case MemberUpdateRequest update ->
          update.toBuilder().clearPeerURLs().addPeerURLs("http://other:2380").build();
      case DowngradeRequest downgrade ->
          downgrade.toBuilder().setActionValue(downgrade.getActionValue() % 3).build();
      case LeaseGrantRequest grant ->
          grant.toBuilder().setTTL(Math.max(3600, grant.getTTL())).build();
      case CompactionRequest compaction -> compaction.toBuilder().setPhysical(true).build();
      // etcd answers for its last ten compactions from memory.
      case HashKVRequest hash when hash.getRevision() < Long.MAX_VALUE ->
          HashKVRequest.getDefaultInstance();
      default -> request;
    };
  }

  private Message fill(Message.Builder message, int depth) {
    List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
    for (FieldDescriptor field : fields) {
      boolean main = field.getIndex() < 2 && field.getContainingOneof() == null;
      if (depth == DEPTH_MAX || random.nextInt(10) >= (main ? 9 : 3)) {
        continue;
      }
      if (field.isRepeated()) {
        IntStream.range(0, random.nextInt(3))
            .forEach(_ -> message.addRepeatedField(field, value(message, field, depth)));
      } else {
        message.setField(field, value(message, field, depth));
      }
    }
    return message.build();
  }

  private Object value(Message.Builder message, FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case BOOLEAN -> true;
      case LONG ->
          oneOf(List.of(1L, 2L, 3L, -1L, random.nextLong(200), Long.MAX_VALUE, Long.MIN_VALUE));
      // A hash that is no Base64 is refused in other words than etcd's.
      case STRING ->
          field.getName().equals("hashedPassword") ? "YQ==" : oneOf(List.of("a", "b", "ü /"));
      case BYTE_STRING ->
          ByteString.copyFrom(
              oneOf(List.of("\0", "ka", "kc", "kf", "kc\0", "lock1", "lock1/1", "ÿÿ")),
              StandardCharsets.ISO_8859_1);
      case ENUM ->
          field
              .getEnumType()
              .findValueByNumberCreatingIfUnknown(
                  random.nextInt(field.getEnumType().getValues().size() + 1));
      case MESSAGE -> fill(message.newBuilderForField(field), depth + 1);
      case INT, FLOAT, DOUBLE -> throw new AssertionError("no request has such a field: " + field);
    };
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
