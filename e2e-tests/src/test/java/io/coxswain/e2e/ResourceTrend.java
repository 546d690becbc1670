package io.coxswain.e2e;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Finds resources whose use does not level off.
///
/// A series keeps growing if each sample of its last quarter exceeds all of its second quarter by a tenth, plus the unit's tolerance.
/// The first quarter is left out, because a new member fills its caches for about 20 minutes.
final class ResourceTrend {
  static final int SAMPLES_MIN = 20;

  enum Unit {
    MEMORY_MIB(32),
    THREADS(5),
    FILE_DESCRIPTORS(10),
    DISK_MIB(128),
    /// Kubernetes keeps ten old revisions of a StatefulSet or Deployment.
    OBJECTS(10);

    final int tolerance;

    Unit(int tolerance) {
      this.tolerance = tolerance;
    }
  }

  private record Series(Unit unit, List<Long> samples) {
    boolean keepsGrowing() {
      int quarter = samples.size() / 4;
      long early = Collections.max(samples.subList(quarter, 2 * quarter));
      long late = Collections.min(samples.subList(samples.size() - quarter, samples.size()));
      return late > early + early / 10 + unit.tolerance;
    }
  }

  private final Map<String, Series> series = new TreeMap<>();

  /// @param owner differs for each process and volume, so that a replacement starts a new series
  void add(String owner, Unit unit, long sample) {
    series
        .computeIfAbsent(owner + " " + unit, _ -> new Series(unit, new ArrayList<>()))
        .samples()
        .add(sample);
  }

  List<String> growing() {
    return describe(one -> one.samples().size() >= SAMPLES_MIN && one.keepsGrowing());
  }

  /// Also those that are too short for a verdict.
  List<String> all() {
    return describe(_ -> true);
  }

  private List<String> describe(Predicate<Series> wanted) {
    return series.entrySet().stream()
        .filter(entry -> wanted.test(entry.getValue()))
        .map(entry -> entry.getKey() + " " + entry.getValue().samples())
        .toList();
  }
}
