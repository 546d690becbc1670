package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.e2e.SoakRound.Fault;
import io.coxswain.e2e.SoakRound.Impact;
import io.coxswain.e2e.SoakRound.Injection;
import io.coxswain.e2e.SoakRound.Work;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SoakRoundTest {
  private static List<SoakRound> rounds(int first, int last) {
    return IntStream.range(0, 50)
        .boxed()
        .flatMap(seed -> IntStream.rangeClosed(first, last).mapToObj(n -> SoakRound.draw(seed, n)))
        .toList();
  }

  private static Stream<Fault> faults(SoakRound round) {
    return round.injections().stream().map(Injection::fault);
  }

  @Test
  void aSeedRepeatsItsRounds() {
    assertThat(rounds(1, 30)).isEqualTo(rounds(1, 30)).doesNotHaveDuplicates();
  }

  @Test
  void drawsEveryWorkAndFault() {
    List<SoakRound> rounds = rounds(1, SoakRound.RESTARTING_ROUNDS);
    assertThat(rounds.stream().map(SoakRound::work)).contains(Work.values());
    assertThat(rounds.stream().flatMap(SoakRoundTest::faults)).contains(Fault.values());
  }

  @Test
  void atMostOneFaultOfARoundLosesData() {
    assertThat(rounds(1, 30))
        .allMatch(round -> faults(round).filter(f -> f.impact == Impact.DATA_LOSS).count() <= 1);
  }

  @Test
  void theLaterRoundsOfACycleRestartNoMember() {
    assertThat(rounds(SoakRound.RESTARTING_ROUNDS + 1, SoakRound.CYCLE_ROUNDS))
        .allMatch(round -> round.work().impact == Impact.NONE)
        .allMatch(round -> faults(round).allMatch(fault -> fault.impact == Impact.NONE));
  }
}
