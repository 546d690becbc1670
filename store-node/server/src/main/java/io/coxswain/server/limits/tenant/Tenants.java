package io.coxswain.server.limits.tenant;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.keys.KeyRangeSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tenants of a cluster at one moment. Immutable; a change creates a new instance.
public final class Tenants {
  public static final Tenants NONE = of(List.of());

  private final NavigableMap<String, Tenant> byName = new TreeMap<>();
  private final Map<String, Tenant> byUser = new HashMap<>();
  private final NavigableMap<ByteString, Prefix> prefixes = new TreeMap<>(KeyRange.BYTEWISE);
  private final boolean anyEnforced;

  /// @param parent the longest other prefix that this one starts with
  /// @param tenants the owners of this prefix and of its ancestors, innermost first
  private record Prefix(ByteString bytes, @Nullable Prefix parent, List<Tenant> tenants) {}

  private Tenants(Collection<Tenant> tenants) {
    anyEnforced =
        tenants.stream().anyMatch(each -> each.getMode() == TenantMode.TENANT_MODE_ENFORCE);
    Map<ByteString, Tenant> owners = new TreeMap<>(KeyRange.BYTEWISE);
    for (Tenant tenant : tenants) {
      byName.put(tenant.getName(), tenant);
      tenant.getUsersList().forEach(user -> byUser.put(user, tenant));
      tenant.getPrefixesList().forEach(prefix -> owners.put(prefix, tenant));
    }
    // The map is sorted bytewise, so every prefix is added after its ancestors.
    owners.forEach((bytes, owner) -> {
      List<Tenant> covering =
          Stream.concat(Stream.of(owner), tenantsOfKey(bytes).stream()).distinct().toList();
      prefixes.put(bytes, new Prefix(bytes, longestPrefixOf(bytes), covering));
    });
  }

  /// @param tenants the tenants, which must not share a name, a user or a prefix
  public static Tenants of(Collection<Tenant> tenants) {
    return new Tenants(tenants);
  }

  /// The keys of a tenant, as ranges that do not overlap.
  public static List<KeyRange> rangesOf(Tenant tenant) {
    KeyRangeSet keys = new KeyRangeSet();
    tenant.getPrefixesList().forEach(prefix -> keys.add(KeyRange.ofPrefix(prefix)));
    return keys.intersection(KeyRange.ALL);
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  public boolean anyEnforced() {
    return anyEnforced;
  }

  /// Returns all tenants, sorted by name.
  public Collection<Tenant> all() {
    return Collections.unmodifiableCollection(byName.values());
  }

  public Optional<Tenant> findByName(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public Optional<Tenant> findByUser(String user) {
    return Optional.ofNullable(byUser.get(user));
  }

  /// The tenants that a key counts toward, starting with the one that has the longest prefix.
  public List<Tenant> tenantsOfKey(ByteString key) {
    Prefix longest = longestPrefixOf(key);
    return longest == null ? List.of() : longest.tenants();
  }

  /// Returns the tenant whose weight is used to schedule a request.
  ///
  /// That is the tenant with the longest prefix of the key, if that tenant has no users. Otherwise
  /// it is the caller's own tenant, so that a caller cannot take another user's share by accessing
  /// that user's keys.
  ///
  /// @param user empty without authentication
  /// @param firstKey empty if the request has no key
  public Optional<Tenant> findForRequest(String user, ByteString firstKey) {
    List<Tenant> covering = firstKey.isEmpty() ? List.of() : tenantsOfKey(firstKey);
    return !covering.isEmpty() && covering.getFirst().getUsersCount() == 0
        ? Optional.of(covering.getFirst())
        : findByUser(user);
  }

  /// Finds the longest registered prefix of `key`. The search starts at the last prefix that sorts
  /// at or before the key, and follows the parent links. Every registered prefix of the key is on
  /// that path.
  private @Nullable Prefix longestPrefixOf(ByteString key) {
    Map.Entry<ByteString, Prefix> floor = prefixes.floorEntry(key);
    Prefix candidate = floor == null ? null : floor.getValue();
    while (candidate != null && !key.startsWith(candidate.bytes())) {
      candidate = candidate.parent();
    }
    return candidate;
  }
}
