package io.coxswain.tools.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.UrlEscapers;
import io.coxswain.tools.process.StatusServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/// The directory of a backup agent, read through its [StorageRelay].
///
/// @param location the directory's path at the agent, for messages
public record RelayedStore(
    URI agent, String location, StatusServer.Token token, StorageRelay.Secret secret)
    implements ObjectStore {
  private static final int TIMEOUT_MILLIS = 30_000;

  @Override
  public void get(String key, Path target) throws IOException {
    try (OutputStream out = Files.newOutputStream(target)) {
      fetch(key, "", out);
    }
  }

  @Override
  public List<String> listPage(String directory, String after) throws IOException {
    ByteArrayOutputStream names = new ByteArrayOutputStream();
    fetch(directory, "?" + URLEncoder.encode(after, UTF_8), names);
    return names.toString(UTF_8).lines().toList();
  }

  private void fetch(String key, String query, OutputStream out) throws IOException {
    String path = UrlEscapers.urlPathSegmentEscaper().escape(key).replace("%2F", "/");
    HttpURLConnection call =
        (HttpURLConnection)
            URI.create(agent + StorageRelay.PATH + path + query)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    call.setConnectTimeout(TIMEOUT_MILLIS);
    call.setReadTimeout(TIMEOUT_MILLIS);
    call.setRequestProperty("Authorization", "Bearer " + token.current());
    try {
      int status = call.getResponseCode();
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException(
            status == HttpURLConnection.HTTP_NOT_FOUND
                ? "it does not exist"
                : "HTTP status " + status);
      }
      try (InputStream in =
          StorageRelay.cipher(secret)
              .newDecryptingStream(call.getInputStream(), key.getBytes(UTF_8))) {
        in.transferTo(out);
      }
    } catch (IOException | GeneralSecurityException failed) {
      throw new StorageFailure(
          "%s cannot be read through the backup agent at %s: %s"
              .formatted(
                  locationOf(key),
                  agent,
                  String.valueOf(failed.getMessage()).lines().findFirst().orElse("")),
          failed);
    }
  }

  @Override
  public void put(String key, Path content) throws IOException {
    throw readOnlyError(key);
  }

  @Override
  public void delete(String key) throws IOException {
    throw readOnlyError(key);
  }

  private StorageFailure readOnlyError(String key) {
    return new StorageFailure(
        locationOf(key) + " cannot be changed through the backup agent", null);
  }

  @Override
  public String locationOf(String key) {
    return Path.of(location).resolve(key).toString();
  }
}
