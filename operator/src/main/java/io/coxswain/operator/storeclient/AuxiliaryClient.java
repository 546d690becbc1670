package io.coxswain.operator.storeclient;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTP client for the backup, restore, import and replication pods. Thread-safe. Failures are
/// reported through return values, not exceptions.
public final class AuxiliaryClient {
  /// The HTTP port of these pods.
  public static final int PORT = 2382;

  private static final Logger LOG = LoggerFactory.getLogger(AuxiliaryClient.class);
  private static final Duration CALL_MAX = Duration.ofSeconds(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private AuxiliaryClient() {}

  /// Fetches the pod's status into `report`. Returns empty if there is no valid response.
  public static <B extends Message.Builder> Optional<B> fetchReport(String address, B report) {
    return send(requestTo(address, "/status"))
        .flatMap(json -> {
          try {
            JsonFormat.parser().ignoringUnknownFields().merge(json, report);
            return Optional.of(report);
          } catch (InvalidProtocolBufferException unreadable) {
            LOG.atDebug()
                .addKeyValue("address", address)
                .setCause(unreadable)
                .log("an auxiliary pod sent an invalid report");
            return Optional.empty();
          }
        });
  }

  /// Requests a backup, switchover or promotion, which the pod runs once per `name`. Returns
  /// whether the pod accepted the request.
  public static boolean requestOperation(String address, String token, String name) {
    return post(address, token, "/requests/" + name);
  }

  /// Tells a replicator whether its StoreCluster differs from the primary's users and limits.
  public static void sendSpecComparison(String address, String token, boolean differs) {
    var _ = post(address, token, differs ? "/spec/differs" : "/spec/agrees");
  }

  private static boolean post(String address, String token, String path) {
    return send(requestTo(address, path)
            .header("Authorization", "Bearer " + token)
            .POST(HttpRequest.BodyPublishers.noBody()))
        .isPresent();
  }

  /// The base URL of the pod with this IP address.
  public static String url(String address) {
    return "http://%s:%d".formatted(address.contains(":") ? "[" + address + "]" : address, PORT);
  }

  private static HttpRequest.Builder requestTo(String address, String path) {
    return HttpRequest.newBuilder(URI.create(url(address) + path));
  }

  private static Optional<String> send(HttpRequest.Builder request) {
    CompletableFuture<HttpResponse<String>> call =
        HTTP.sendAsync(
            request.build(),
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(), Channels.INBOUND_BYTES_MAX));
    try {
      return Optional.of(call.copy().orTimeout(CALL_MAX.toMillis(), TimeUnit.MILLISECONDS).join())
          .filter(response -> response.statusCode() < HttpURLConnection.HTTP_MULT_CHOICE)
          .map(HttpResponse::body);
    } catch (CompletionException failure) {
      LOG.atDebug()
          .addKeyValue("address", request.build().uri().getAuthority())
          .setCause(failure)
          .log("an auxiliary pod did not respond");
      call.cancel(true);
      return Optional.empty();
    }
  }
}
