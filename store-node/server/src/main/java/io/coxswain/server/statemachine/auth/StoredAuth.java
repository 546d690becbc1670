package io.coxswain.server.statemachine.auth;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.ExportAuthResponse;
import io.coxswain.api.auth.Role;
import io.coxswain.api.auth.User;
import io.coxswain.api.auth.UserAddOptions;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Reads and restores users and roles, including password hashes, for snapshot files.
public final class StoredAuth {
  private final AuthStore store;

  /// Loads the users and roles of a view into memory. [AuthRecordTable#BYTES_MAX] bounds their size.
  public StoredAuth(StateStore.View view) throws IOException {
    this.store = AuthStore.load(view);
  }

  /// Starts without users or roles, for a restore into an empty store.
  public StoredAuth() {
    this.store = new AuthStore();
  }

  /// Gives access to the enabled flag and the auth revision.
  public AuthReads status() {
    return store;
  }

  /// Returns the users, sorted by name.
  public Collection<User> users() {
    return store.users.all();
  }

  /// Returns the roles, sorted by name.
  public Collection<Role> roles() {
    return store.roles.all();
  }

  /// @throws RequestFailed if the users exceed a member's memory limit for them
  public void restore(StateStore.Batch batch, User user) {
    store.users.put(batch, user.getName(), user);
  }

  /// @throws RequestFailed if the roles exceed a member's memory limit for them
  public void restore(StateStore.Batch batch, Role role) {
    store.roles.put(batch, role.getName(), role);
  }

  /// Revokes all roles from all users, and recreates `root` as a certificate-only user.
  ///
  /// @return the name and former roles of each user other than `root` who had a role
  public List<String> lockOutUsers(StateStore.Batch batch, boolean authEnabled) {
    List<String> locked = new ArrayList<>();
    for (User user : List.copyOf(users())) {
      if (user.getRolesCount() > 0 && !user.getName().toStringUtf8().equals(AuthStore.ROOT)) {
        locked.add(user.getName().toStringUtf8() + " " + user.getRolesList());
      }
      restore(batch, user.toBuilder().clearRoles().build());
    }
    restore(
        batch,
        User.newBuilder()
            .setName(ByteString.copyFromUtf8(AuthStore.ROOT))
            .addRoles(AuthStore.ROOT)
            .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
            .build());
    restoreRevision(batch, store.revision() + 1);
    var _ =
        store.apply(
            authEnabled
                ? AuthEnableRequest.getDefaultInstance()
                : AuthDisableRequest.getDefaultInstance(),
            0,
            batch);
    return locked;
  }

  /// Replaces all users and roles, and the authentication setting, with those of another cluster.
  /// The auth revision ends above those of both clusters, so that every client logs in again.
  public void replaceAll(StateStore.Batch batch, ExportAuthResponse other) {
    store.storedUsers().forEach(user -> store.users.delete(batch, user.getName()));
    store.storedRoles().forEach(role -> store.roles.delete(batch, role.getName()));
    other.getUsersList().forEach(user -> restore(batch, user));
    other.getRolesList().forEach(role -> restore(batch, role));
    restoreRevision(batch, Math.max(store.revision(), other.getSummary().getRevision()) + 1);
    if (other.getSummary().getEnabled()) {
      markAuthEnabled(batch);
    } else {
      batch.delete(Family.AUTH, AuthStore.ENABLED);
    }
  }

  /// Stores authentication as enabled.
  public static void markAuthEnabled(StateStore.Batch batch) {
    batch.put(Family.AUTH, AuthStore.ENABLED, new byte[0]);
  }

  /// Writes the revision of users and roles, which begins at 1.
  public static void restoreRevision(StateStore.Batch batch, long revision) {
    batch.put(
        Family.AUTH,
        AuthStore.REVISION,
        ByteBuffer.allocate(Long.BYTES).putLong(Math.max(1, revision)).array());
  }
}
