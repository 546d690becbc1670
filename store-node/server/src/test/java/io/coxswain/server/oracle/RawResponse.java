package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// An HTTP/1.1 response, read from a socket so that its chunks stay visible. Each character of the
/// returned strings is one byte.
final class RawResponse implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;

  final String statusLine;

  /// Keyed by lower-case name.
  final Map<String, String> headers = new TreeMap<>();

  private final Socket socket;
  private final InputStream in;

  /// @param request `METHOD PATH [BODY]`, with single quotes in place of double quotes
  RawResponse(String url, String request) throws IOException {
    String[] words = request.split(" ", 3);
    String body = words.length > 2 ? words[2].replace('\'', '"') : "";
    String text =
        "%s %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(words[0], words[1], body.getBytes(UTF_8).length, body);
    socket = new Socket(URI.create(url).getHost(), URI.create(url).getPort());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.getOutputStream().write(text.getBytes(UTF_8));
    in = new BufferedInputStream(socket.getInputStream());
    statusLine = readLine();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      String[] header = line.split(": ", 2);
      headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
    }
  }

  /// Returns the next chunk. The last one is empty.
  String readChunk() throws IOException {
    String chunk = read(Integer.parseInt(readLine(), 16));
    assertThat(readLine()).as("the end of the chunk").isEmpty();
    return chunk;
  }

  String readBody() throws IOException {
    String length = headers.get("content-length");
    if (length != null) {
      return read(Integer.parseInt(length));
    }
    StringBuilder body = new StringBuilder();
    for (String chunk = readChunk(); !chunk.isEmpty(); chunk = readChunk()) {
      body.append(chunk);
    }
    return body.toString();
  }

  private String read(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("the response is cut off");
    }
    return new String(bytes, ISO_8859_1);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.indexOf("\r\n") < 0) {
      line.append(read(1));
    }
    return line.substring(0, line.length() - 2);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
