package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.ManagedChannel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Responses that exceed a member's memory for them arrive complete and in order.
@Timeout(300)
class LargeResponsesIT {
  /// Together, their values are twice as large as the memory for watches.
  private static final int KEYS = 450;

  private static final String VALUE = "v".repeat(100_000);
  private static final String PREFIX = "{\"result\":";

  private static ProcessCluster cluster;
  private static MemberProcess member;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = new ProcessCluster(directory, List.of("a"), List.of());
    cluster.start();
    member = cluster.member("a");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aGrpcClientGetsADeletionInOneResponse() throws Exception {
    putKeys("grpc");
    ManagedChannel channel = member.connectCrowd();
    try {
      var watch =
          WatchGrpc.newBlockingV2Stub(channel).withMaxInboundMessageSize(Integer.MAX_VALUE).watch();
      watch.write(watchOf("grpc"));
      assertThat(requireNonNull(watch.read()).getCreated()).isTrue();

      long deleted = deleteKeys("grpc");
      long next = member.put("grpc/next", "");

      requireDeletion(requireNonNull(watch.read()), "grpc", deleted);
      assertThat(requireNonNull(watch.read()).getEvents(0).getKv().getModRevision())
          .isEqualTo(next);
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void aJsonClientGetsADeletionInOneChunkDespiteACompaction() throws Exception {
    putKeys("json");
    URI url = URI.create(member.clientUrl());
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      String body = JsonFormat.printer().print(watchOf("json"));
      String head = "POST /v3/watch HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length();
      socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(US_ASCII));
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      assertThat(in.lines().takeWhile(line -> !line.isEmpty()).toList())
          .contains("HTTP/1.1 200 OK");
      assertThat(readChunk(in, in.readLine()).getCreated()).isTrue();

      long deleted = deleteKeys("json");
      String length = in.readLine();
      long next = member.put("json/next", "");
      var _ =
          member
              .kv()
              .compact(CompactionRequest.newBuilder().setRevision(next).setPhysical(true).build());

      requireDeletion(readChunk(in, length), "json", deleted);
      assertThat(readChunk(in, in.readLine()).getEvents(0).getKv().getModRevision())
          .isEqualTo(next);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"VALUE", "MOD", "CREATE"})
  void aStreamedRangeIsSortedAcrossItsChunks(RangeRequest.SortTarget target) {
    List<String> written = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      written.add("%s/%d".formatted(target, 999 - i));
      member.put(written.getLast(), "%2000d".formatted(i));
    }
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(bytes(target + "/"))
            .setRangeEnd(bytes(target + "0"))
            .setSortTarget(target)
            .build();

    List<List<KeyValue>> chunks = new ArrayList<>();
    member
        .kv()
        .rangeStream(request)
        .forEachRemaining(chunk -> chunks.add(chunk.getRangeResponse().getKvsList()));

    assertThat(chunks).hasSizeGreaterThan(1);
    assertThat(chunks.stream().flatMap(List::stream).map(found -> found.getKey().toStringUtf8()))
        .isEqualTo(written);
  }

  /// Parses one HTTP chunk, which must be one whole line.
  private static WatchResponse readChunk(BufferedReader in, String hexLength) throws IOException {
    CharBuffer chunk = CharBuffer.allocate(Integer.parseInt(hexLength, 16));
    while (chunk.hasRemaining()) {
      assertThat(in.read(chunk)).isPositive();
    }
    assertThat(in.readLine()).isEmpty();
    String line = chunk.flip().toString();
    assertThat(line.startsWith(PREFIX) && line.endsWith("}\n")).as("one line").isTrue();
    WatchResponse.Builder response = WatchResponse.newBuilder();
    JsonFormat.parser().merge(line.substring(PREFIX.length(), line.length() - 2), response);
    return response.build();
  }

  private static void requireDeletion(WatchResponse response, String prefix, long revision) {
    assertThat(response.getFragment()).isFalse();
    assertThat(response.getHeader().getRevision()).isEqualTo(revision);
    assertThat(
            response.getEventsList().stream()
                .filter(event -> event.getPrevKv().getValue().equals(bytes(VALUE)))
                .map(event -> event.getKv().getKey().toStringUtf8()))
        .isEqualTo(keysOf(prefix));
  }

  private static WatchRequest watchOf(String prefix) {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(bytes(prefix + "/"))
                .setRangeEnd(bytes(prefix + "0"))
                .setPrevKv(true))
        .build();
  }

  private static void putKeys(String prefix) {
    keysOf(prefix).forEach(key -> member.put(key, VALUE));
  }

  private static long deleteKeys(String prefix) {
    DeleteRangeRequest all =
        DeleteRangeRequest.newBuilder()
            .setKey(bytes(prefix + "/"))
            .setRangeEnd(bytes(prefix + "0"))
            .build();
    return member.kv().deleteRange(all).getHeader().getRevision();
  }

  private static List<String> keysOf(String prefix) {
    return IntStream.range(1000, 1000 + KEYS).mapToObj(i -> prefix + "/" + i).toList();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
