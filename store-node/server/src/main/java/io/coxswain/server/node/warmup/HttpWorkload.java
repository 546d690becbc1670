package io.coxswain.server.node.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;

/// Typical HTTP/1.1 requests: those of JSON clients such as Patroni, of probes and of Prometheus.
public final class HttpWorkload {
  private static final Request PUT = Request.post("kv/put", "{'key':'anNvbg==','value':'dg=='}");

  /// Requests that all succeed in this order, and can then be repeated. Adding a user runs bcrypt,
  /// as a login does.
  public static final List<Request> REQUESTS =
      List.of(
          Request.get("/version"),
          Request.post("cluster/member/list", "{}"),
          PUT,
          Request.post("kv/range", "{'key':'anNvbg==','range_end':'anNvbw=='}"),
          Request.post("watch", "{'create_request':{'key':'anNvbg=='}}"),
          PUT,
          Request.post("lease/grant", "{'ID':1,'TTL':60}"),
          Request.post("lease/keepalive", "{'ID':'1'}"),
          Request.post("lock/lock", "{'name':'bG9jaw==','lease':1}"),
          Request.post("election/campaign", "{'name':'dm90ZQ==','lease':1,'value':'dg=='}"),
          Request.post("lease/revoke", "{'ID':1}"),
          PUT,
          Request.post(
              "kv/txn",
              "{'compare':[{'key':'anNvbg==','target':'VALUE','value':'dg=='}],"
                  + "'success':[{'request_put':{'key':'anNvbg=='}}]}"),
          Request.post("kv/deleterange", "{'key':'anNvbg=='}"),
          Request.post("auth/user/add", "{'name':'warm-up','password':'warm-up'}"),
          Request.post("auth/user/delete", "{'name':'warm-up'}"),
          Request.post("maintenance/status", "{}"),
          Request.get("/readyz"),
          Request.get("/health"),
          Request.get("/metrics"));

  private static final int TIMEOUT_MILLIS = 10_000;

  private HttpWorkload() {}

  /// An HTTP request with an ASCII body.
  public record Request(String method, String path, String body) {
    static Request get(String path) {
      return new Request("GET", path, "");
    }

    /// @param path the path below `/v3/`
    /// @param json the body, with single quotes in place of double quotes
    public static Request post(String path, String json) {
      return new Request("POST", "/v3/" + path, json.replace('\'', '"'));
    }

    /// Sends the request on a new plaintext connection, and returns whether the status is 200. It
    /// reads only the status line, because the response to a watch does not end.
    public boolean trySendTo(InetSocketAddress member) {
      String head = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: ";
      try (Socket socket = new Socket(Proxy.NO_PROXY)) {
        socket.connect(member, TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket
            .getOutputStream()
            .write((head + body.length() + "\r\n\r\n" + body).getBytes(US_ASCII));
        var response = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        return "HTTP/1.1 200 OK".equals(response.readLine());
      } catch (IOException _) {
        return false;
      }
    }
  }
}
