package io.coxswain.tools.command;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flag that binds a command's ports to one IP address.
final class ListenAddress {
  @Option(
      names = "--listen-address",
      paramLabel = "IP",
      description = "Address on which to listen, such as 127.0.0.1. Default: all addresses.")
  @Nullable InetAddress address;

  InetSocketAddress withPort(int port) {
    return new InetSocketAddress(address, port);
  }
}
