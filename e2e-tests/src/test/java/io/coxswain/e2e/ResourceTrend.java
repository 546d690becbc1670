package io.coxswain.e2e;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds resources whose use does not level off.
///
/// A series keeps growing if each sample of its last third exceeds all of its first third by a tenth, plus the unit's tolerance.
final class ResourceTrend {
  static final int SAMPLES_MIN = 6;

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
      int third = samples.size() / 3;
      long early = Collections.max(samples.subList(0, third));
      long late = Collections.min(samples.subList(samples.size() - third, samples.size()));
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

  /// The series that are long enough to be checked.
  List<String> checked() {
    return describe(false);
  }

  List<String> growing() {
    return describe(true);
  }

  private List<String> describe(boolean onlyGrowing) {
    return series.entrySet().stream()
        .filter(entry -> entry.getValue().samples().size() >= SAMPLES_MIN)
        .filter(entry -> !onlyGrowing || entry.getValue().keepsGrowing())
        .map(entry -> entry.getKey() + " " + entry.getValue().samples())
        .toList();
  }
}
