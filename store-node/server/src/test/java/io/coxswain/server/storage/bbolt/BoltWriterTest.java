package io.coxswain.server.storage.bbolt;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoltWriterTest {
  private static List<Page> pages(int entries, int keyBytes, int valueBytes) {
    List<Page> pages = new ArrayList<>();
    BoltWriter writer = new BoltWriter(pages::add);
    ByteString value = ByteString.copyFrom(new byte[valueBytes]);
    for (int i = 0; i < entries; i++) {
      writer.add(
          new BucketEntry(ByteString.copyFrom(ByteBuffer.allocate(keyBytes).putInt(0, i)), value));
    }
    writer.endBucket("key");
    return pages;
  }

  /// `bbolt check` does not notice one; etcd would end when it compacts there.
  @ParameterizedTest
  @ValueSource(ints = {17, 1000, 8000})
  void noBranchHasAnOnlyChild(int keyBytes) {
    for (int entries = 0; entries < 260; entries++) {
      assertThat(pages(entries, keyBytes, 4000))
          .noneMatch(page -> page.kind() == Page.Kind.BRANCH && page.entries().size() < 2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {256, 1400, 2100, 4100, 9000})
  void paddingStaysSmallWhateverTheSizeOfValues(int valueBytes) {
    long bytes = pages(1000, 17, valueBytes).stream().mapToLong(page -> page.encode().size()).sum();
    assertThat(bytes).isLessThan(1150L * (Page.ELEMENT_BYTES + 17 + valueBytes));
  }
}
