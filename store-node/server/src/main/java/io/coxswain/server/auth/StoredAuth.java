package io.coxswain.server.auth;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Role;
import io.coxswain.api.auth.User;
import io.coxswain.api.auth.UserAddOptions;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.server.world.StateStore;
import io.coxswain.server.world.StateStore.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Users and roles as they are stored, password hashes included: for snapshot files.
public final class StoredAuth {
  private final AuthStore store;

  /// Those of a view; they are held in memory, which [Records#BYTES_MAX] bounds.
  public StoredAuth(StateStore.View view) throws IOException {
    this.store = AuthStore.load(view);
  }

  /// Nobody yet, to be restored into an empty store.
  public StoredAuth() {
    this.store = new AuthStore();
  }

  /// Whether authentication is on, and its revision.
  public AuthReads status() {
    return store;
  }

  /// In the order of their names.
  public Collection<User> users() {
    return store.users.all();
  }

  /// In the order of their names.
  public Collection<Role> roles() {
    return store.roles.all();
  }

  /// @throws RequestFailed if users take more memory than a member gives them
  public void restore(StateStore.Batch batch, User user) {
    store.users.put(batch, user.getName(), user);
  }

  /// @throws RequestFailed if roles take more memory than a member gives them
  public void restore(StateStore.Batch batch, Role role) {
    store.roles.put(batch, role.getName(), role);
  }

  /// Takes all roles from everybody, and leaves `root` to whoever has its certificate.
  ///
  /// @return those who had any, each with them
  public List<String> lock(StateStore.Batch batch, boolean enabled) {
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
        store.carryOut(
            enabled
                ? AuthEnableRequest.getDefaultInstance()
                : AuthDisableRequest.getDefaultInstance(),
            0,
            batch);
    return locked;
  }

  /// Writes that authentication is on.
  public static void restoreEnabled(StateStore.Batch batch) {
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
