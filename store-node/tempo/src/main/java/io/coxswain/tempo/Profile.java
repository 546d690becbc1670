package io.coxswain.tempo;

/// How much risk of a needless election is taken for a quick fail-over.
public enum Profile {
  /// etcd's documented rules; one mistake in 30 days.
  STANDARD(50, 10, 30),
  /// Half as many round trips as etcd asks for; one mistake a day.
  FAST(20, 5, 1);

  private static final long DAY_MILLIS = 86_400_000;
  private final long heartbeatMillisMin;
  private final int roundTrips;
  private final int daysBetweenMistakes;

  Profile(long heartbeatMillisMin, int roundTrips, int daysBetweenMistakes) {
    this.heartbeatMillisMin = heartbeatMillisMin;
    this.roundTrips = roundTrips;
    this.daysBetweenMistakes = daysBetweenMistakes;
  }

  /// The shortest heartbeat interval, unless the user names another.
  public long heartbeatMillisMin() {
    return heartbeatMillisMin;
  }

  /// Round trips that an election timeout outlasts.
  public int roundTrips() {
    return roundTrips;
  }

  long millisBetweenMistakes() {
    return daysBetweenMistakes * DAY_MILLIS;
  }
}
