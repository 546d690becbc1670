package io.coxswain.server.peer;

import io.coxswain.server.platform.Sockets;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The event loops of the transport. What is dialled for heartbeats and votes has a loop of its own, appends
/// another, questions and snapshots a third. What purpose an accepted connection has is known only when it
/// speaks, so accepted ones are spread over as many loops as five members make connections; a loop without
/// connections costs no thread. A connection with plain frames then moves to the loop of its purpose.
final class PeerLoops implements AutoCloseable {
  /// Four peers with control, appends, questions, and now and then a snapshot.
  private static final int ACCEPTED_LOOPS = 16;

  private static final long CLOSE_MILLIS_MAX = 1000;

  private final EventLoopGroup control = group(1, "peer-control");
  private final EventLoopGroup append = group(1, "peer-append");
  private final EventLoopGroup bulk = group(1, "peer-bulk");
  private final EventLoopGroup accepted = group(ACCEPTED_LOOPS, "peer-accepted");

  EventLoopGroup control() {
    return control;
  }

  EventLoopGroup append() {
    return append;
  }

  EventLoopGroup bulk() {
    return bulk;
  }

  EventLoopGroup accepted() {
    return accepted;
  }

  @Override
  public void close() {
    List<? extends Future<?>> closing =
        Stream.of(control, append, bulk, accepted)
            .map(group -> group.shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS))
            .toList();
    closing.forEach(future -> future.awaitUninterruptibly(CLOSE_MILLIS_MAX));
  }

  private static EventLoopGroup group(int loops, String name) {

    return new MultiThreadIoEventLoopGroup(
        loops, new DefaultThreadFactory(name, true), Sockets.ioHandlers());
  }
}
