package io.coxswain.server.node.launch;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.keys.KeyRange;
import java.util.Arrays;

/// Computes the end of a constant key range until C2 has compiled that, and prints how many of its copies were wrong.
final class HotArrayCopies {
  private static final int ROUNDS = 400_000;

  private static byte[] kept = {};

  private HotArrayCopies() {}

  public static void main(String[] arguments) {
    byte[] expected = "tenant0".getBytes(US_ASCII);
    int wrong = 0;
    for (int i = 0; i < ROUNDS; i++) {
      keepRangeEnd();
      wrong += Arrays.equals(kept, expected) ? 0 : 1;
    }
    System.out.printf("%d of %d copies were wrong%n", wrong, ROUNDS);
  }

  private static void keepRangeEnd() {
    KeyRange range = KeyRange.ofPrefix(ByteString.copyFromUtf8("tenant/"));
    kept = range.startKeyBytes();
    kept = range.to().orElseThrow().toByteArray();
  }
}
