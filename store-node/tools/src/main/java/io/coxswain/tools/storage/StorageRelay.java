package io.coxswain.tools.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;

/// Serves a directory read-only over HTTP, for a [RelayedStore] on a node that cannot mount it.
///
/// `GET /storage/KEY` returns an object, and `GET /storage/DIRECTORY/?AFTER` the names in a directory, one per line. Backups hold all the data, so
/// responses are encrypted with a secret that both sides have.
public record StorageRelay(DirectoryStore store, Secret secret) implements HttpHandler {
  public static final String PATH = "/storage/";

  private static final int KEY_BYTES = 32;
  private static final int SEGMENT_BYTES = 1 << 20;

  /// Supplies the shared secret. It is read for every request, because a mounted Secret can change.
  public interface Secret {
    byte[] read() throws IOException;
  }

  static StreamingAead cipher(Secret secret) throws IOException, GeneralSecurityException {
    byte[] key =
        Bytes.concat("coxswain backup storage relay, version 1".getBytes(UTF_8), secret.read());
    return new AesGcmHkdfStreaming(key, "HmacSha256", KEY_BYTES, SEGMENT_BYTES, 0);
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath().substring(PATH.length());
      Path path = store.root().resolve(key).normalize();
      boolean directory = key.isEmpty() || key.endsWith("/");
      if (!exchange.getRequestMethod().equals("GET")
          || !path.startsWith(store.root().normalize())
          || !(directory || Files.isRegularFile(path))) {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
        return;
      }
      try (InputStream content =
          directory ? listDirectoryPage(key, exchange) : Files.newInputStream(path)) {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
        OutputStream out =
            cipher(secret).newEncryptingStream(exchange.getResponseBody(), key.getBytes(UTF_8));
        content.transferTo(out);
        // Close the encrypting stream only after a successful copy, because closing marks the
        // content as complete.
        out.close();
      } catch (GeneralSecurityException failed) {
        throw new IOException(key + " cannot be encrypted", failed);
      }
    }
  }

  private InputStream listDirectoryPage(String directory, HttpExchange exchange)
      throws IOException {
    String after = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
    List<String> names = store.listPage(directory, URLDecoder.decode(after, UTF_8));
    return new ByteArrayInputStream(String.join("\n", names).getBytes(UTF_8));
  }
}
