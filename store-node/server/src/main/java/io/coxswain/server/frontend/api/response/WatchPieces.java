package io.coxswain.server.frontend.api.response;

import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.etcd.WatchResponse;
import java.util.OptionalLong;

/// How the watch service hands a response that is too large for memory to the JSON gateway. It sends
/// fragments, and marks the first with the size of all events. The gateway prints them as one
/// response, so no client sees the mark.
public final class WatchPieces {
  /// A field number that etcd does not use.
  private static final int EVENT_BYTES_FIELD = 20_000;

  private WatchPieces() {}

  /// @param eventBytes the sum of [ChunkSink#sizeOfElements] over all pieces
  public static void markFirst(WatchResponse.Builder first, long eventBytes) {
    first.setUnknownFields(
        UnknownFieldSet.newBuilder()
            .addField(
                EVENT_BYTES_FIELD, UnknownFieldSet.Field.newBuilder().addVarint(eventBytes).build())
            .build());
  }

  /// Returns the size of all events if this response is a first piece.
  public static OptionalLong eventBytesOf(WatchResponse response) {
    return response.getUnknownFields().getField(EVENT_BYTES_FIELD).getVarintList().stream()
        .mapToLong(Long::longValue)
        .findFirst();
  }
}
