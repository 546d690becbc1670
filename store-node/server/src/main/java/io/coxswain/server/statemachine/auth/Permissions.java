package io.coxswain.server.statemachine.auth;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Permission;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.keys.KeyRangeSet;
import java.util.List;

/// The merged permissions of all roles of one user.
///
/// @param isRoot whether the user has the role `root`, which permits everything
public record Permissions(boolean isRoot, KeyRangeSet readable, KeyRangeSet writable) {

  /// @param granted the permissions of all the user's roles
  static Permissions of(boolean isRoot, List<Permission> granted) {
    return new Permissions(
        isRoot,
        mergeRanges(granted, Permission.Type.READ),
        mergeRanges(granted, Permission.Type.WRITE));
  }

  /// Merges the key ranges that allow one type of access. Unknown permission types allow nothing.
  private static KeyRangeSet mergeRanges(List<Permission> granted, Permission.Type wanted) {
    KeyRangeSet keys = new KeyRangeSet();
    for (Permission permission : granted) {
      if (List.of(wanted, Permission.Type.READWRITE).contains(permission.getPermType())) {
        keys.add(KeyRange.of(permission.getKey(), permission.getRangeEnd()));
      }
    }
    return keys;
  }

  boolean mayRead(ByteString key, ByteString rangeEnd) {
    return isRoot || readable.covers(KeyRange.of(key, rangeEnd));
  }

  boolean mayWrite(ByteString key, ByteString rangeEnd) {
    return isRoot || writable.covers(KeyRange.of(key, rangeEnd));
  }

  int rangeCount() {
    return readable.size() + writable.size();
  }
}
