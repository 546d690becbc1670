package io.coxswain.server.auth;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Permission;
import io.coxswain.server.auth.KeyRanges.Range;
import java.util.List;

/// What the roles of one user allow together.
///
/// @param isRoot whether he may do everything
public record Permissions(boolean isRoot, KeyRanges readable, KeyRanges writable) {

  /// @param granted by all of the roles
  static Permissions of(boolean isRoot, List<Permission> granted) {
    return new Permissions(
        isRoot, ranges(granted, Permission.Type.READ), ranges(granted, Permission.Type.WRITE));
  }

  /// A type that nobody knows allows nothing.
  private static KeyRanges ranges(List<Permission> granted, Permission.Type wanted) {
    return new KeyRanges(
        granted.stream()
            .filter(permission ->
                List.of(wanted, Permission.Type.READWRITE).contains(permission.getPermType()))
            .map(permission -> new Range(permission.getKey(), permission.getRangeEnd()))
            .toList());
  }

  boolean mayRead(ByteString key, ByteString rangeEnd) {
    return isRoot || readable.cover(new Range(key, rangeEnd));
  }

  boolean mayWrite(ByteString key, ByteString rangeEnd) {
    return isRoot || writable.cover(new Range(key, rangeEnd));
  }

  int size() {
    return readable.size() + writable.size();
  }
}
