package io.coxswain.operator.model;

/// Scales the model tests: a sample in the Maven tiers, and every case with `-Dcoxswain.exhaustive`.
public final class Tier {
  private Tier() {}

  public static int choose(int sample, int exhaustive) {
    return Boolean.getBoolean("coxswain.exhaustive") ? exhaustive : sample;
  }
}
