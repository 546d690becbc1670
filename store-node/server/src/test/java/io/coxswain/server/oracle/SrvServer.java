package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;

/// A DNS server on loopback that knows one name, whose SRV records point to ports of `localhost`.
final class SrvServer implements AutoCloseable {
  private static final int HEADER_BYTES = 12;
  private static final int TYPE_SRV_CLASS_IN = 0x0021_0001;
  private static final short FOUND = (short) 0x8580;
  private static final short NO_SUCH_NAME = (short) 0x8583;

  private final DatagramChannel channel;
  private final byte[] name;
  private final List<Integer> ports;

  SrvServer(String name, List<Integer> ports) throws IOException {
    this.channel =
        DatagramChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    this.name = encode(name);
    this.ports = ports;
    Thread.ofPlatform().daemon().start(this::serve);
  }

  String url() {
    return "dns://127.0.0.1:" + channel.socket().getLocalPort();
  }

  private void serve() {
    try {
      while (true) {
        ByteBuffer message = ByteBuffer.allocate(512);
        SocketAddress client = channel.receive(message);
        appendAnswers(message);
        channel.send(message.flip(), client);
      }
    } catch (IOException _) {
      // The server was closed.
    }
  }

  private void appendAnswers(ByteBuffer query) {
    if (!query.slice(HEADER_BYTES, name.length).equals(ByteBuffer.wrap(name))) {
      query.putShort(2, NO_SUCH_NAME);
      return;
    }
    query.putShort(2, FOUND).putShort(6, (short) ports.size());
    byte[] target = encode("localhost");
    for (int port : ports) {
      // The TTL, priority and weight are 0.
      query.put(name).putInt(TYPE_SRV_CLASS_IN).putInt(0).putShort((short) (6 + target.length));
      query.putInt(0).putShort((short) port).put(target);
    }
  }

  private static byte[] encode(String name) {
    StringBuilder labels = new StringBuilder();
    for (String label : (name + ".").split("\\.", -1)) {
      labels.append((char) label.length()).append(label);
    }
    return labels.toString().getBytes(US_ASCII);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
