package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchRequest;
import java.util.concurrent.TimeUnit;

/// Somebody who behaves: a gRPC watch that stays open, and puts beside it on the same connection. Nothing that others send may cost it
/// an answer.
public final class Neighbour {
  private static final long SECONDS = 30;
  private static final ByteString KEY = ByteString.copyFromUtf8("neighbour");

  private final H2Client connection;
  private final Feed feed;
  private final H2Client.Answering watch;
  private long puts;

  /// What brings the watch something to tell after a put.
  public interface Feed {
    void put(long number);
  }

  public Neighbour(H2Client connection, Feed feed) throws InterruptedException {
    this.connection = connection;
    this.feed = feed;
    WatchRequest everything =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();
    watch = connection.call("etcdserverpb.Watch/Watch", everything.toByteArray(), false);
    assertThat(watch.pieces.poll(SECONDS, TimeUnit.SECONDS)).as("created").isNotNull();
  }

  /// Puts, and waits for the answer and for the watch.
  public void requireService() throws Exception {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(KEY)
            .setValue(ByteString.copyFrom(Long.toString(++puts), UTF_8))
            .build();
    assertThat(
            connection
                .call("etcdserverpb.KV/Put", put.toByteArray(), true)
                .grpcStatus
                .get(SECONDS, TimeUnit.SECONDS))
        .as("the neighbour's put")
        .isZero();
    feed.put(puts);
    assertThat(watch.pieces.poll(SECONDS, TimeUnit.SECONDS))
        .as("the neighbour's watch")
        .isNotNull();
    watch.pieces.clear();
  }
}
