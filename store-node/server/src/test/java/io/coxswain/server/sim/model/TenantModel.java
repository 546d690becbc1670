package io.coxswain.server.sim.model;

import static io.coxswain.server.sim.model.KeyHistory.isWithin;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.raftpb.TenantChange;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One tenant. Its usage is computed from the keys and their history each time (decision 056).
///
/// @param countedTo the last revision whose history counts; a new tenant's is counted in steps
public record TenantModel(Tenant tenant, long countedTo) {
  private static final long COUNTED = Long.MAX_VALUE;
  private static final int REVISION_BYTES = 17;
  private static final int PUT_OVERHEAD_BYTES = 72;
  private static final long STEP_COST = 8 << 20;
  private static final long RECORD_COST = 1024;

  /// The tenants after a change, by name. A tenant's prefixes must be sorted and must not nest.
  static Map<String, TenantModel> after(
      Map<String, TenantModel> before, TenantChange change, KeyModel keys) {
    Map<String, TenantModel> next = new TreeMap<>(before);
    switch (change.getChangeCase()) {
      case DELETE -> next.remove(change.getDelete());
      case COUNT_HISTORY -> countStep(next, keys);
      case PUT -> {
        Tenant put = change.getPut();
        TenantModel old = next.remove(put.getName());
        if (next.values().stream().anyMatch(other -> other.conflictsWith(put))) {
          return before;
        }
        if (old != null && old.tenant.getPrefixesList().equals(put.getPrefixesList())) {
          next.put(put.getName(), new TenantModel(put, old.countedTo));
        } else {
          next.put(put.getName(), new TenantModel(put, put.getPrefixesCount() == 0 ? COUNTED : 0));
          countStep(next, keys);
        }
      }
      case CHANGE_NOT_SET -> {}
    }
    return next;
  }

  private boolean conflictsWith(Tenant other) {
    return !Collections.disjoint(tenant.getUsersList(), other.getUsersList())
        || !Collections.disjoint(tenant.getPrefixesList(), other.getPrefixesList());
  }

  private static void countStep(Map<String, TenantModel> tenants, KeyModel keys) {
    long from = tenants.values().stream().mapToLong(TenantModel::countedTo).min().orElse(COUNTED);
    long reached = endOfStep(Math.max(from, keys.compacted()), keys);
    tenants.replaceAll(
        (_, each) -> new TenantModel(each.tenant, Math.max(each.countedTo, reached)));
  }

  private static long endOfStep(long after, KeyModel keys) {
    long reached = after;
    long cost = 0;
    for (Event event : keys.history().events(after, keys.revision())) {
      if (event.getKv().getModRevision() > reached && cost >= STEP_COST) {
        return reached;
      }
      reached = event.getKv().getModRevision();
      cost += RECORD_COST + storedBytes(event);
    }
    return COUNTED;
  }

  private static int storedBytes(Event event) {
    return event.getType() == Event.EventType.PUT
        ? event.getKv().getSerializedSize()
        : event.getKv().toBuilder().clearModRevision().build().getSerializedSize();
  }

  public boolean isEnforced() {
    return tenant.getMode() == TenantMode.TENANT_MODE_ENFORCE;
  }

  private boolean covers(ByteString key) {
    for (ByteString prefix : tenant.getPrefixesList()) {
      if (key.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  public List<KeyValue> keys(KeyModel keys) {
    return keys.all().stream().filter(each -> covers(each.getKey())).toList();
  }

  public long bytes(KeyModel keys) {
    long bytes =
        keys(keys).stream().mapToLong(each -> REVISION_BYTES + each.getSerializedSize()).sum();
    for (Event event :
        keys.history().events(keys.compacted(), Math.min(countedTo, keys.revision()))) {
      if (event.hasPrevKv() && covers(event.getKv().getKey())) {
        bytes += REVISION_BYTES + event.getPrevKv().getSerializedSize();
        bytes +=
            event.getType() == Event.EventType.DELETE ? REVISION_BYTES + 1 + storedBytes(event) : 0;
      }
    }
    return bytes;
  }

  long leases(Map<Long, String> owners) {
    return owners.values().stream().filter(tenant.getUsersList()::contains).count();
  }

  boolean rejectsLease(String user, Map<Long, String> owners) {
    long limit = tenant.getLimits().getLeases();
    return isEnforced()
        && limit > 0
        && tenant.getUsersList().contains(user)
        && leases(owners) >= limit;
  }

  boolean rejects(List<Message> operations, KeyModel keys) {
    List<PutRequest> puts =
        Streams.stream(Iterables.filter(operations, PutRequest.class))
            .filter(put -> covers(put.getKey()))
            .toList();
    return isEnforced()
        && !puts.isEmpty()
        && (exceedsBytes(puts, keys) || exceedsKeys(puts, operations, keys));
  }

  private boolean exceedsBytes(List<PutRequest> puts, KeyModel keys) {
    long added = 0;
    for (PutRequest put : puts) {
      added += PUT_OVERHEAD_BYTES;
      added +=
          put.getIgnoreValue()
              ? keys.get(put.getKey()).map(KeyValue::getSerializedSize).orElse(0)
              : put.getKey().size() + put.getValue().size();
    }
    long limit = tenant.getLimits().getBytes();
    return limit > 0 && bytes(keys) + added > limit;
  }

  /// A put counts even if a later operation deletes its key.
  private boolean exceedsKeys(List<PutRequest> puts, List<Message> operations, KeyModel keys) {
    long limit = tenant.getLimits().getKeys();
    if (limit == 0) {
      return false;
    }
    Set<ByteString> left = new HashSet<>();
    keys(keys).forEach(each -> left.add(each.getKey()));
    int before = left.size();
    for (DeleteRangeRequest delete : Iterables.filter(operations, DeleteRangeRequest.class)) {
      left.removeIf(key -> isWithin(key, delete.getKey(), delete.getRangeEnd()));
    }
    puts.forEach(put -> left.add(put.getKey()));
    return left.size() > Math.max(before, limit);
  }
}
