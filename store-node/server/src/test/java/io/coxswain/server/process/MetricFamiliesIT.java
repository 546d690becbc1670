package io.coxswain.server.process;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.metrics.AbsentMetrics;
import io.coxswain.server.base.metrics.EtcdFamilies;
import io.coxswain.server.base.metrics.MetricFamily;
import io.coxswain.server.base.metrics.MetricText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every family of etcd is ours too, with its type, labels and buckets, or is listed with the reason why it has no meaning here.
class MetricFamiliesIT {
  private static final Map<String, String> OURS =
      MetricFamily.all().stream().collect(toMap(metric -> metric.spec().name(), MetricText::line));

  @Test
  void everyFamilyOfEtcdIsOursOrHasAReasonNotToBe() {
    Map<String, String> absent = AbsentMetrics.reasons();
    List<String> differences = new ArrayList<>();
    EtcdFamilies.recorded()
        .all()
        .forEach((name, family) -> {
          String ours = OURS.getOrDefault(name, "nothing");
          if (absent.containsKey(name) ? OURS.containsKey(name) : !ours.equals(family)) {
            differences.add("etcd: %s%nours: %s".formatted(family, ours));
          }
        });
    assertThat(differences).isEmpty();
    assertThat(EtcdFamilies.recorded().all()).containsKeys(absent.keySet().toArray(String[]::new));
  }

  @Test
  void nothingUnderEtcdsNamesIsOurInvention() {
    assertThat(EtcdFamilies.recorded().all().keySet())
        .containsAll(OURS.keySet().stream().filter(EtcdFamilies::concerns).toList());
  }

  /// A counter that appears with its first event is missed by whoever asks for its increase: as etcd's, ours are there from zero on.
  @Test
  void aFreshMemberShowsWhatHasNoLabels(@TempDir Path directory) throws Exception {
    // A member adds these just after it has begun to serve.
    List<String> ofProcess =
        OURS.keySet().stream().filter(name -> name.startsWith("process_")).toList();
    Map<String, String> shown;
    try (SingleMember member = SingleMember.start(directory, "--metrics=extensive")) {
      shown =
          new TreeMap<>(
              MetricText.await(
                      member.clientUrl(), page -> page.families().keySet().containsAll(ofProcess))
                  .families());
    }
    shown.keySet().retainAll(OURS.keySet());
    assertThat(OURS).as("as declared").containsAllEntriesOf(shown);
    Set<String> withoutLabels =
        Set.copyOf(
            MetricFamily.all().stream()
                .filter(metric -> metric.spec().labels().isEmpty())
                .map(metric -> metric.spec().name())
                .toList());
    assertThat(shown).containsKeys(withoutLabels.toArray(String[]::new));
  }
}
