package io.coxswain.tools.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP proxy that demands a password and leads every connection to one port on loopback.
final class LoopbackProxy implements AutoCloseable {
  private static final String LOGIN =
      Base64.getEncoder().encodeToString("user:p@ss".getBytes(ISO_8859_1));

  /// The first line of each connection that was let through.
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int serverPort;

  LoopbackProxy(int serverPort) throws IOException {
    this.serverPort = serverPort;
    inBackground(() -> {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        inBackground(() -> serve(client));
      }
    });
  }

  String url() {
    return "http://user:p%40ss@127.0.0.1:" + listener.getLocalPort();
  }

  private void serve(Socket client) throws IOException {
    try (client) {
      String head = readHead(client.getInputStream());
      if (head.lines().noneMatch(("Proxy-Authorization: Basic " + LOGIN)::equalsIgnoreCase)) {
        write(
            client,
            """
            HTTP/1.1 407 Login\r
            Proxy-Authenticate: Basic realm="proxy"\r
            Connection: close\r
            Content-Length: 0\r
            \r
            """);
        return;
      }
      requests.add(head.lines().findFirst().orElseThrow());
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
        if (head.startsWith("CONNECT")) {
          write(client, "HTTP/1.1 200 OK\r\n\r\n");
        } else {
          write(server, head);
        }
        inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
        client.getInputStream().transferTo(server.getOutputStream());
      }
    }
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the request is incomplete");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void write(Socket to, String text) throws IOException {
    to.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    Thread.startVirtualThread(() -> {
      try {
        work.run();
      } catch (IOException _) {
        // One side has closed its socket.
      }
    });
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
