package io.coxswain.operator.user;

import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.crd.v1alpha1.UserSpec.PermissionSpec;
import io.coxswain.operator.storeclient.Permission;
import io.coxswain.operator.storeclient.Permission.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Computes the permissions of a user's role from the spec.
final class RolePermissions {
  private RolePermissions() {}

  /// Merges permissions for the same key range, because a role can hold only one per range.
  static List<Permission> of(UserSpec user) {
    List<Permission> all = new ArrayList<>();
    for (PermissionSpec wanted : user.wantedPermissions()) {
      Permission next = permission(wanted);
      all.stream()
          .filter(next::hasSameRange)
          .findFirst()
          .ifPresentOrElse(
              same -> all.set(all.indexOf(same), same.withAddedAccess(next.access())),
              () -> all.add(next));
    }
    return all;
  }

  private static Permission permission(PermissionSpec wanted) {
    Access access = Access.valueOf(wanted.wantedAccess().name());
    return wanted.key() != null
        ? Permission.ofKey(wanted.key(), access)
        : Permission.ofPrefix(Objects.requireNonNullElse(wanted.prefix(), ""), access);
  }
}
