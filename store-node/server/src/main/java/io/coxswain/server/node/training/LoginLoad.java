package io.coxswain.server.node.training;

import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.server.node.warmup.HttpWorkload.Request;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;

/// The part of the AOT training that enables authentication and logs in.
final class LoginLoad {
  /// Enables authentication, with a user `app` who may read and write every key.
  static final List<Request> SETUP =
      List.of(
          Request.post("auth/user/add", "{'name':'root','password':'root'}"),
          Request.post("auth/user/grant", "{'user':'root','role':'root'}"),
          Request.post("auth/user/add", "{'name':'app','password':'app'}"),
          Request.post("auth/role/add", "{'name':'app'}"),
          Request.post(
              "auth/role/grant",
              "{'name':'app','perm':{'permType':'READWRITE','key':'AA==','range_end':'AA=='}}"),
          Request.post("auth/user/grant", "{'user':'app','role':'app'}"),
          Request.post("auth/enable", "{}"),
          Request.post("auth/authenticate", "{'name':'app','password':'app'}"));

  private LoginLoad() {}

  /// Opens a channel that logs in as `app`. The caller closes it.
  static ManagedChannel connect(InetSocketAddress member) throws IOException {
    URI url = URI.create("http://" + member.getHostString() + ":" + member.getPort());
    var user = Map.of(ClientCredentials.USERNAME, "app", ClientCredentials.PASSWORD, "app");
    return new Endpoints(List.of(url), ClientCredentials.of("the training", user), null)
        .connect()
        .getFirst();
  }
}
