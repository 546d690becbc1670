package io.coxswain.tools.importer;

import com.google.protobuf.Int64Value;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Watches all keys of etcd, and writes each revision into the journal as a `WatchResponse` of its events.
final class WatchRecorder {
  private static final String HEAD = "watched";

  private final EtcdApiClient etcd;
  private final Journal journal;
  private final WatchResponse.Builder revision = WatchResponse.newBuilder();
  private @Nullable BlockingClientCall<WatchRequest, WatchResponse> watch;
  private volatile long head;
  private volatile boolean created;

  WatchRecorder(EtcdApiClient etcd, Journal journal) throws IOException {
    this.etcd = etcd;
    this.journal = journal;
    this.head = Int64Value.parseFrom(journal.get(HEAD)).getValue();
  }

  /// The last revision in the journal, or the revision before the watch's start if there is none
  /// yet. It is 0 before recording starts.
  long lastRevision() {
    return head;
  }

  /// Whether etcd has confirmed a watch since this process started.
  boolean hasStarted() {
    return created;
  }

  /// Records one watch response, waiting up to a second for it.
  void recordNextResponse() throws IOException {
    if (head == 0) {
      long now = etcd.status().getHeader().getRevision();
      journal.put(HEAD, Int64Value.of(now));
      head = now;
    }
    try {
      handleResponse(etcd.connection().call(this::readNextResponse));
    } catch (IOException failed) {
      stop();
      throw failed;
    }
  }

  private WatchResponse readNextResponse(Channel member) throws IOException {
    try {
      if (watch == null) {
        // Require a leader, or the watch on a partitioned member would stay silent forever.
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        watch =
            WatchGrpc.newBlockingV2Stub(member)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .watch();
        var _ =
            watch.write(
                WatchRequest.newBuilder()
                    .setCreateRequest(
                        WatchCreateRequest.newBuilder()
                            .setKey(EtcdApiClient.ZERO)
                            .setRangeEnd(EtcdApiClient.ZERO)
                            .setStartRevision(head + 1)
                            .setFragment(true))
                    .build());
      }
      return Optional.ofNullable(watch.read(1, TimeUnit.SECONDS))
          .orElseThrow(() -> new IOException("etcd closed the watch"));
    } catch (TimeoutException nothingNew) {
      return WatchResponse.getDefaultInstance();
    } catch (StatusException failed) {
      throw failed.getStatus().asRuntimeException();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped", stopped);
    }
  }

  private void handleResponse(WatchResponse response) throws IOException {
    if (response.getCompactRevision() > 0) {
      throw Feed.permanentFailure(
          "etcd compacted revision %d before the importer received it".formatted(head + 1));
    }
    if (response.getCanceled()) {
      throw new IOException("etcd closed the watch: " + response.getCancelReason());
    }
    if (response.getCreated()) {
      created = true;
    }
    for (Event event : response.getEventsList()) {
      if (event.getKv().getModRevision() > head + 1 && revision.getEventsCount() > 0) {
        writeRevision();
      }
      if (event.getKv().getModRevision() != head + 1) {
        throw new IOException("etcd's watch skipped revision " + (head + 1));
      }
      revision.addEvents(event);
    }
    if (response.getEventsCount() > 0 && !response.getFragment()) {
      writeRevision();
    }
  }

  private void writeRevision() throws IOException {
    long next = head + 1;
    journal.put(HEAD, Int64Value.of(next), next, List.of(revision.build()));
    revision.clear();
    head = next;
  }

  void stop() {
    etcd.connection().close();
    watch = null;
    revision.clear();
  }
}
