package io.coxswain.server.cluster.peer;

import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks the source IP address of each member's newest control stream while that stream is open.
/// Thread-safe.
final class CallerAddresses {
  private final Map<Long, Call> calls = new ConcurrentHashMap<>();

  private record Call(IncomingStream stream, InetAddress address) {}

  void onStreamOpened(long member, IncomingStream stream, InetAddress address) {
    calls.put(member, new Call(stream, address));
  }

  /// Removes the address only if it belongs to `stream`, because a restarted member's old stream
  /// can end after its new one has opened.
  void onStreamEnded(long member, IncomingStream stream) {
    calls.computeIfPresent(member, (_, call) -> call.stream.equals(stream) ? null : call);
  }

  Optional<InetAddress> addressOf(long member) {
    return Optional.ofNullable(calls.get(member)).map(Call::address);
  }
}
