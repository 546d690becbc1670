package io.coxswain.server.frontend.gateway;

import io.coxswain.server.frontend.api.FakeWatch;
import io.coxswain.server.sim.FuzzTarget;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;

/// The client port over a member that is played, with a [Neighbour] who has to be served after every input.
abstract class GatewayTarget implements FuzzTarget {
  static final long SECONDS = GatewayUnderTest.PATIENCE.toSeconds();

  /// A played member remembers all that it was asked.
  private static final int INPUTS_PER_SERVER = 5000;

  private GatewayUnderTest server;
  private H2Client connection;
  private Neighbour neighbour;
  private int inputs;

  GatewayTarget() throws Exception {
    server = new GatewayUnderTest();
    connection = new H2Client(server.port.address());
    neighbour = meet();
  }

  private Neighbour meet() throws InterruptedException {
    GatewayUnderTest present = server;
    return new Neighbour(
        connection,
        put -> {
          FakeWatch first = present.member.watches.getFirst();
          first.outlet.send(new Notice.Progress(0, put));
        });
  }

  @Override
  public final void take(byte[] input) throws Exception {
    if (++inputs % INPUTS_PER_SERVER == 0) {
      close();
      server = new GatewayUnderTest();
      connection = new H2Client(server.port.address());
      neighbour = meet();
    }
    send(input);
    neighbour.requireService();
  }

  abstract void send(byte[] input) throws Exception;

  final GatewayUnderTest server() {
    return server;
  }

  /// The neighbour's.
  final H2Client connection() {
    return connection;
  }

  @Override
  public final void close() {
    connection.close();
    server.close();
  }
}
