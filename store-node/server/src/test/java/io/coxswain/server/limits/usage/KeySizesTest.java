package io.coxswain.server.limits.usage;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.KeysSize;
import io.coxswain.api.admin.MeasureKeysResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeySizesTest {
  @ParameterizedTest
  @CsvSource({
    "/registry/pods/default/a, 2, /registry/pods/",
    "registry/pods/default/a, 2, registry/pods/",
    "/registry/pods/default/a, 1, /registry/",
    "/registry/health, 2, /registry/",
    "/top, 2, /",
    "flat, 2, ''"
  })
  void aPrefixEndsBehindASlash(String key, int depth, String prefix) {
    assertThat(new Prefixes(depth).prefixOf(copyFromUtf8(key)).toStringUtf8()).isEqualTo(prefix);
  }

  /// The keys of a prefix are not neighbours: those of longer prefixes lie between them.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void theLargestAreThoseOfAFullCount(int depth) {
    Random random = new Random(depth);
    SortedMap<String, Integer> keys = new TreeMap<>();
    while (keys.size() < 3000) {
      StringBuilder key = new StringBuilder();
      random.ints(1 + random.nextInt(9), 0, 4).forEach(at -> key.append("/a.z".charAt(at)));
      keys.put(key.toString(), random.nextInt(1_000_000));
    }
    Prefixes prefixes = new Prefixes(depth);
    KeySizes sizes = new KeySizes(prefixes, 20);
    Map<ByteString, Long> all = new HashMap<>();
    keys.forEach((key, size) -> {
      sizes.add(copyFromUtf8(key), size);
      all.merge(prefixes.prefixOf(copyFromUtf8(key)), (long) size, Long::sum);
    });

    MeasureKeysResponse found = sizes.finish();

    assertThat(found.getKeys()).isEqualTo(keys.size());
    assertThat(
            found.getPrefixesList().stream().map(one -> Map.entry(one.getName(), one.getBytes())))
        .containsExactlyElementsOf(
            all.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(20)
                .toList());
    assertThat(found.getLargestList().stream().map(KeysSize::getBytes).map(Long::intValue))
        .containsExactlyElementsOf(
            keys.values().stream().sorted(Comparator.reverseOrder()).limit(20).toList());
  }
}
