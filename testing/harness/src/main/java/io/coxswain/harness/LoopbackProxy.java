package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP and SOCKS 5 proxy that leads every connection to one port on loopback, whatever host the client asks for.
public final class LoopbackProxy implements AutoCloseable {
  private static final String LOGIN = "user:p@ss";
  private static final String AUTHORIZATION =
      "Proxy-Authorization: Basic "
          + Base64.getEncoder().encodeToString(LOGIN.getBytes(ISO_8859_1));
  private static final byte SOCKS = 5;
  private static final byte SOCKS_NO_LOGIN = 0;
  private static final byte SOCKS_PASSWORD = 2;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int serverPort;
  private final boolean needsPassword;

  public LoopbackProxy(int serverPort, boolean needsPassword) throws IOException {
    this.serverPort = serverPort;
    this.needsPassword = needsPassword;
    inBackground(() -> {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        inBackground(() -> serve(client));
      }
    });
  }

  /// The URL, with the password if the proxy needs one.
  ///
  /// @param scheme `http` or `socks5`
  public String url(String scheme) {
    return "%s://%s127.0.0.1:%d"
        .formatted(scheme, needsPassword ? "user:p%40ss@" : "", listener.getLocalPort());
  }

  /// The request line of each connection that was let through, such as `CONNECT example.com:443 HTTP/1.1`. A SOCKS request ends with
  /// `SOCKS/5`.
  public List<String> requests() {
    return List.copyOf(requests);
  }

  private void serve(Socket client) throws IOException {
    try (client) {
      PushbackInputStream bytes = new PushbackInputStream(client.getInputStream());
      DataInputStream in = new DataInputStream(bytes);
      byte first = in.readByte();
      bytes.unread(first);
      String forwarded = first == SOCKS ? acceptSocks(in, client) : acceptHttp(in, client);
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
        write(server, forwarded);
        inBackground(() -> {
          try (client) {
            server.getInputStream().transferTo(client.getOutputStream());
          }
        });
        in.transferTo(server.getOutputStream());
      }
    }
  }

  /// Returns what has been read and belongs to the server.
  private String acceptHttp(DataInputStream in, Socket client) throws IOException {
    String head = readHead(in);
    if (needsPassword && head.lines().noneMatch(AUTHORIZATION::equalsIgnoreCase)) {
      write(
          client,
          """
          HTTP/1.1 407 Proxy Authentication Required\r
          Proxy-Authenticate: Basic realm="proxy"\r
          Connection: close\r
          Content-Length: 0\r
          \r
          """);
      throw new IOException("wrong password");
    }
    requests.add(head.substring(0, head.indexOf("\r\n")));
    if (!head.startsWith("CONNECT")) {
      return head;
    }
    write(client, "HTTP/1.1 200 OK\r\n\r\n");
    return "";
  }

  /// RFC 1928, with the login of RFC 1929. Nothing that it reads belongs to the server.
  private String acceptSocks(DataInputStream in, Socket client) throws IOException {
    OutputStream out = client.getOutputStream();
    in.skipNBytes(1); // the version
    in.skipNBytes(in.readUnsignedByte()); // the client's login methods
    out.write(new byte[] {SOCKS, needsPassword ? SOCKS_PASSWORD : SOCKS_NO_LOGIN});
    if (needsPassword) {
      in.skipNBytes(1);
      if (!(readText(in) + ":" + readText(in)).equals(LOGIN)) {
        out.write(new byte[] {1, 1});
        throw new IOException("wrong password");
      }
      out.write(new byte[] {1, 0});
    }
    in.skipNBytes(4); // version, CONNECT, a reserved byte, and the address type "name"
    requests.add("CONNECT " + readText(in) + ":" + in.readUnsignedShort() + " SOCKS/5");
    out.write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
    return "";
  }

  private static String readText(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readUnsignedByte()), ISO_8859_1);
  }

  private static String readHead(DataInputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.readUnsignedByte());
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
        // One side has closed its socket, or the client was refused.
      }
    });
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
