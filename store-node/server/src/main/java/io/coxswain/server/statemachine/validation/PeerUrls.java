package io.coxswain.server.statemachine.validation;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Endpoint;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/// Validates peer URLs as etcd does (`client/pkg/types/urls.go`). There must be at least one. Each
/// is either `http` or `https` with a host, a port and no path, or `unix` or `unixs`. etcd checks
/// them only when a member is added, and crashes on an invalid update. Coxswain also checks
/// updates.
public final class PeerUrls {
  private PeerUrls() {}

  /// Validates the URLs and normalizes them as etcd does: trimmed, with lower-case schemes, sorted.
  ///
  /// @throws RequestFailed if a URL is malformed
  public static List<String> validate(List<String> urls) {
    if (urls.isEmpty()) {
      throw new RequestFailed(WireError.MEMBER_BAD_URLS);
    }
    return urls.stream().map(PeerUrls::validate).map(URI::toString).sorted().toList();
  }

  private static URI validate(String text) {
    try {
      URI url = Endpoint.parseUrl(text);
      if (isWellFormed(url)) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Rejected below, like any other malformed URL.
    }
    throw new RequestFailed(WireError.MEMBER_BAD_URLS);
  }

  private static boolean isWellFormed(URI url) {
    return switch (String.valueOf(url.getScheme())) {
      case "http", "https" ->
          Endpoint.of(url).filter(endpoint -> endpoint.port() >= 0).isPresent()
              && (url.getPath() == null || url.getPath().isEmpty());
      case "unix", "unixs" -> true;
      default -> false;
    };
  }
}
