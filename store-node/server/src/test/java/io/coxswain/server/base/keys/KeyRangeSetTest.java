package io.coxswain.server.base.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRangeSetTest {
  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  @ParameterizedTest
  @CsvSource({
    "a,   '',  true",
    "ab,  '',  true",
    "c,   '',  false",
    "a,   c,   true",
    "a,   ca,  false",
    "0,   b,   false",
    "d,   '',  true",
    "da,  '',  false",
    "d,   e,   false",
    "x,   '\0', true",
    "w,   '\0', false",
    "z,   '',  true",
    "b,   a,   true",
    "b,   b,   true",
    "c,   a,   false",
    "c,   c,   false",
  })
  void grantsThatMeetAllowWhatNoneDoesAlone(String key, String rangeEnd, boolean allowed) {
    KeyRangeSet ranges =
        setOf(List.of(range("b", "c"), range("a", "b"), range("d", ""), range("x", "\0")));
    assertThat(ranges.covers(range(key, rangeEnd).keys())).isEqualTo(allowed);
  }

  /// Keys a little behind every bound are tried, too, so nothing can lie between those that are.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void aRangeIsAllowedIfEveryKeyInItIs(long seed) {
    Random random = new Random(seed);
    List<ByteString> bounds =
        Stream.of("a", "ab", "b", "ba", "c", "d").map(ByteString::copyFromUtf8).toList();
    List<ByteString> keys =
        bounds.stream().flatMap(bound -> Stream.of(bound, bound.concat(ZERO))).toList();
    for (int round = 0; round < 500; round++) {
      List<Range> granted =
          IntStream.range(0, random.nextInt(5)).mapToObj(_ -> drawn(random, bounds)).toList();
      Range wanted = drawn(random, bounds);
      List<ByteString> inside = new ArrayList<>(keys);
      inside.removeIf(in(wanted).negate());
      boolean allowed =
          inside.stream().allMatch(key -> granted.stream().anyMatch(range -> in(range).test(key)));
      if (!inside.isEmpty()) {
        assertThat(setOf(granted).covers(wanted.keys()))
            .as("%s by %s, seed %d", wanted, granted, seed)
            .isEqualTo(allowed);
      }
    }
  }

  @Test
  void aReversedRangeAddsNothingAndIsCoveredOnlyWithItsFirstKey() {
    KeyRangeSet ranges = setOf(List.of(range("b", "d"), range("y", "x"), range("m", "m")));

    assertThat(ranges.size()).isEqualTo(1);
    assertThat(ranges.covers(range("c", "a").keys())).isTrue();
    assertThat(ranges.covers(range("d", "d").keys())).isFalse();
    assertThat(ranges.covers(range("y", "x").keys())).isFalse();
  }

  /// A range as a request names it.
  private record Range(ByteString key, ByteString rangeEnd) {
    KeyRange keys() {
      return KeyRange.of(key, rangeEnd);
    }
  }

  private static KeyRangeSet setOf(List<Range> ranges) {
    KeyRangeSet set = new KeyRangeSet();
    ranges.forEach(range -> set.add(range.keys()));
    return set;
  }

  private static Range drawn(Random random, List<ByteString> bounds) {
    ByteString key = bounds.get(random.nextInt(bounds.size()));
    ByteString end =
        switch (random.nextInt(4)) {
          case 0 -> ByteString.EMPTY;
          case 1 -> ZERO;
          default -> bounds.get(random.nextInt(bounds.size()));
        };
    boolean reversed = !end.isEmpty() && !end.equals(ZERO) && ORDER.compare(key, end) >= 0;
    return reversed ? new Range(key, ByteString.EMPTY) : new Range(key, end);
  }

  private static Predicate<ByteString> in(Range range) {
    if (range.rangeEnd().isEmpty()) {
      return range.key()::equals;
    }
    return key ->
        ORDER.compare(key, range.key()) >= 0
            && (range.rangeEnd().equals(ZERO) || ORDER.compare(key, range.rangeEnd()) < 0);
  }

  private static Range range(String key, String rangeEnd) {
    return new Range(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(rangeEnd));
  }
}
