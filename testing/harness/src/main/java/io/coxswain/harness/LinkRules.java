package io.coxswain.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// What happens to bytes on their way from one member to another; each direction has its own rule. Thread-safe.
public final class LinkRules {
  /// The way from one member to another, by name.
  public record Way(String from, String to) {}

  /// @param cut nothing arrives; what was sent waits, as in a sender's kernel that tries again and again
  /// @param delayNanos how much later everything arrives
  /// @param jitterNanos up to this is added, chunk by chunk; order is kept
  public record Rule(boolean cut, long delayNanos, long jitterNanos) {
    public static final Rule OPEN = new Rule(false, 0, 0);
    public static final Rule CUT = new Rule(true, 0, 0);
  }

  /// One in this many chunks with the text is damaged, so that a retry usually gets through.
  private static final int DAMAGE_ODDS = 10;

  private final Map<Way, Rule> rules = new ConcurrentHashMap<>();
  private final Map<Way, AtomicLong> resets = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile String damagedText = "";

  public void set(Way way, Rule rule) {
    lock.lock();
    try {
      rules.put(way, rule);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Resets every connection that carries this way at the moment.
  public void reset(Way way) {
    lock.lock();
    try {
      resets.computeIfAbsent(way, _ -> new AtomicLong()).incrementAndGet();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// All ways are open again.
  public void heal() {
    lock.lock();
    try {
      rules.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Flips a bit of this ASCII text in some of the chunks that contain it, in all directions.
  void damageText(String text) {
    damagedText = text;
  }

  void damage(byte[] chunk) {
    String text = damagedText;
    int at = text.isEmpty() ? -1 : new String(chunk, ISO_8859_1).indexOf(text);
    if (at >= 0 && ThreadLocalRandom.current().nextInt(DAMAGE_ODDS) == 0) {
      chunk[at] ^= 1;
    }
  }

  Rule of(Way way) {
    return rules.getOrDefault(way, Rule.OPEN);
  }

  /// How often the connections of this way were reset.
  long resets(Way way) {
    AtomicLong count = resets.get(way);
    return count == null ? 0 : count.get();
  }

  /// Waits while the way is cut.
  ///
  /// @return false if its connections were reset since `resetsBefore`
  boolean awaitOpen(Way way, long resetsBefore) throws InterruptedException {
    lock.lock();
    try {
      while (of(way).cut() && resets(way) == resetsBefore) {
        changed.await();
      }
      return resets(way) == resetsBefore;
    } finally {
      lock.unlock();
    }
  }
}
