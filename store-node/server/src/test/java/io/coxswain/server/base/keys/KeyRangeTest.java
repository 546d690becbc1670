package io.coxswain.server.base.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
  @Test
  void aPrefixMayEndWithTheHighestByte() {
    assertThat(KeyRange.ofPrefix(ByteString.fromHex("61ff")).rangeEnd())
        .isEqualTo(ByteString.fromHex("62"));
    assertThat(KeyRange.ofPrefix(ByteString.fromHex("ff")).rangeEnd())
        .isEqualTo(ByteString.fromHex("00"));
  }
}
