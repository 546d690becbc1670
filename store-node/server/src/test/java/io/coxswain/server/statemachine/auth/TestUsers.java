package io.coxswain.server.statemachine.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.contract.Caller;
import java.lang.reflect.Proxy;
import java.util.Base64;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Enabled authentication with the users `root` and `ann`, whose passwords are their names.
public final class TestUsers {
  private static final StateStore.Batch DISCARDED =
      (StateStore.Batch)
          Proxy.newProxyInstance(
              TestUsers.class.getClassLoader(),
              new Class<?>[] {StateStore.Batch.class},
              (_, _, _) -> null);

  public final AuthStore store = new AuthStore();

  public TestUsers() {
    for (String name : new String[] {"root", "ann"}) {
      String hash = OpenBSDBCrypt.generate("2a", name.toCharArray(), new byte[16], 4);
      apply(
          AuthUserAddRequest.newBuilder()
              .setName(name)
              .setHashedPassword(Base64.getEncoder().encodeToString(hash.getBytes(UTF_8))));
      apply(AuthRoleAddRequest.newBuilder().setName(name));
      apply(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
    }
    apply(AuthEnableRequest.newBuilder());
  }

  void grantAnn(Permission.Type type, String key, String rangeEnd) {
    apply(
        AuthRoleGrantPermissionRequest.newBuilder()
            .setName("ann")
            .setPerm(
                Permission.newBuilder()
                    .setPermType(type)
                    .setKey(ByteString.copyFromUtf8(key))
                    .setRangeEnd(ByteString.copyFromUtf8(rangeEnd))));
  }

  Caller caller(String name) {
    return new Caller(name, store.revision());
  }

  private void apply(MessageLite.Builder request) {
    var _ = store.apply(request.build(), 1, DISCARDED);
  }
}
