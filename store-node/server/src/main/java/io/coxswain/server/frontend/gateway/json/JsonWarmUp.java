package io.coxswain.server.frontend.gateway.json;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.etcd.PutResponse;

/// Initializes the JSON parser, the JSON printer and protobuf's descriptors by converting one
/// message. The AOT cache cannot store their state, so the first JSON request would wait for them.
public final class JsonWarmUp {
  static final String MESSAGE =
      "{\"header\":{\"revision\":\"2\"},\"prev_kv\":{\"key\":\"a2V5\",\"version\":\"1\"}}";

  private JsonWarmUp() {}

  /// Runs the warm-up, which takes tens of milliseconds. It may run on any thread.
  ///
  /// @return the message, parsed and printed again
  public static String run() {
    try {
      return Json.print(
          Json.parse(MESSAGE.getBytes(US_ASCII), PutResponse.getDefaultInstance(), 1).getFirst());
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException("the warm-up's own JSON is malformed", impossible);
    }
  }
}
