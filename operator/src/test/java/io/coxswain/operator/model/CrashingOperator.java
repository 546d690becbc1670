package io.coxswain.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.model.ModelWire.Break;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// One life of a cluster with one write gone wrong, drawn by the seed: the cluster becomes what it becomes without.
public final class CrashingOperator implements LongConsumer {
  /// The life in which nothing goes wrong.
  private record Undisturbed(String end, int writes, Set<Class<?>> steps) {
    static Undisturbed live() {
      ModelWire sound = ModelWire.sound();
      ModelLife life = new ModelLife(sound);
      return new Undisturbed(life.end(), sound.writes(), life.steps());
    }
  }

  private @Nullable Undisturbed undisturbed;

  private synchronized Undisturbed undisturbed() {
    if (undisturbed == null) {
      undisturbed = Undisturbed.live();
    }
    return undisturbed;
  }

  /// How many writes there are in it.
  public int writes() {
    return undisturbed().writes();
  }

  /// The kinds of steps that the undisturbed life takes.
  public Set<Class<?>> steps() {
    return undisturbed().steps();
  }

  @Override
  public void accept(long seed) {
    Break[] ways = Break.values();
    long draw = Math.floorMod(seed, (long) writes() * ways.length);
    breakAt((int) draw / ways.length, ways[(int) draw % ways.length]);
  }

  /// Breaks at one write.
  public void breakAt(int write, Break how) {
    ModelLife life = new ModelLife(ModelWire.breaking(write, how));
    assertThat(life.crimes())
        .as(() -> "%s at write %d:%n%s".formatted(how, write, life.story()))
        .isEmpty();
    assertThat(life.end()).as("%s at write %d", how, write).isEqualTo(undisturbed().end());
  }
}
