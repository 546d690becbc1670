package io.coxswain.harness;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;

/// The Linux socket options for IPv4 connections that an iptables `REDIRECT` rule sends to a [Relay]. The JDK offers neither option, so this
/// class needs `--add-opens=java.base/sun.nio.ch=ALL-UNNAMED` to get at a socket's file descriptor.
final class Redirection {
  private static final int SOL_IP = 0;
  private static final int SO_ORIGINAL_DST = 80;
  private static final int SOL_SOCKET = 1;
  private static final int SO_MARK = 36;
  private static final int SOCKADDR_IN_BYTES = 16;

  private static final MethodHandle GET = socketOption("getsockopt", ADDRESS);
  private static final MethodHandle SET = socketOption("setsockopt", JAVA_INT);

  private Redirection() {}

  /// The address that the client dialed before iptables changed it.
  static InetSocketAddress originalTarget(SocketChannel accepted) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(SOCKADDR_IN_BYTES);
      MemorySegment length = arena.allocateFrom(JAVA_INT, SOCKADDR_IN_BYTES);
      call(GET, accepted, SOL_IP, SO_ORIGINAL_DST, address, length);
      byte[] bytes = address.toArray(JAVA_BYTE);
      return new InetSocketAddress(
          InetAddress.getByAddress(Arrays.copyOfRange(bytes, 4, 8)),
          ByteBuffer.wrap(bytes).getChar(2));
    }
  }

  /// Gives a socket's packets the mark 1, by which the iptables rules exempt the relay's own connections.
  static void mark(SocketChannel socket) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      call(SET, socket, SOL_SOCKET, SO_MARK, arena.allocateFrom(JAVA_INT, 1), Integer.BYTES);
    }
  }

  private static void call(
      MethodHandle function,
      SocketChannel socket,
      int level,
      int option,
      MemorySegment value,
      Object length)
      throws IOException {
    int result;
    try {
      Method descriptor = socket.getClass().getMethod("getFDVal");
      descriptor.setAccessible(true);
      result = (int) function.invoke(descriptor.invoke(socket), level, option, value, length);
    } catch (Throwable failure) {
      throw new IllegalStateException("cannot access a socket's options", failure);
    }
    if (result != 0) {
      throw new IOException("the kernel rejected socket option %d".formatted(option));
    }
  }

  @SuppressWarnings("restricted")
  private static MethodHandle socketOption(String name, MemoryLayout length) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, length));
  }
}
