package io.coxswain.server.statemachine.auth;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The valid simple tokens. They are kept only in memory, so clients must log in again after a
/// restart. All members add the same tokens from the Raft log, except from the entries that a snapshot
/// replaces. Each expires them by its own record of their use. Thread-safe.
///
/// Source: etcd `server/auth/simple_token.go`.
public final class SimpleTokens {
  /// Beyond this number of tokens, which take about 4 MiB, a login evicts some. Some scripts log in
  /// for every request, and every member would otherwise keep all those tokens for minutes.
  static final int TOTAL_MAX = 20_000;

  /// A user with no more than this number of tokens loses none, whatever other users do.
  static final int PER_USER_GUARANTEED = 1000;

  private final Map<String, Token> tokens = new ConcurrentHashMap<>();

  /// Each user's tokens, oldest first. Guarded by `this`.
  private final Map<String, Deque<String>> byUser = new HashMap<>();

  private static final class Token {
    private final String user;

    /// The time of the last use. It is null until the first use or expiry check, because the
    /// applier, which adds tokens, has no clock.
    private volatile @Nullable Long usedNanos;

    Token(String user) {
      this.user = user;
    }
  }

  /// Adds a token, and evicts others of that user if there are too many.
  synchronized void add(String token, String user) {
    Deque<String> all = byUser.computeIfAbsent(user, _ -> new ArrayDeque<>());
    if (tokens.size() >= TOTAL_MAX && all.size() >= PER_USER_GUARANTEED) {
      evictFrom(all);
    }
    all.add(token);
    tokens.put(token, new Token(user));
  }

  /// Evicts the least recently used tenth of the tokens, so that sorting is rare. Their age does not
  /// count, because many clients log in only once and fail permanently when their token is gone.
  private void evictFrom(Deque<String> all) {
    record LastUse(String token, long nanos) {}
    all.stream()
        .map(token -> new LastUse(token, lastUseNanos(token)))
        .sorted(Comparator.comparingLong(LastUse::nanos))
        .limit(all.size() / 10)
        .forEach(idle -> tokens.remove(idle.token()));
    all.removeIf(token -> !tokens.containsKey(token));
  }

  private long lastUseNanos(String name) {
    Token token = tokens.get(name);
    Long used = token == null ? null : token.usedNanos;
    return used == null ? Long.MAX_VALUE : used;
  }

  /// Invalidates all tokens of a user.
  synchronized void removeAllOf(String user) {
    Deque<String> all = byUser.remove(user);
    if (all != null) {
      all.forEach(tokens::remove);
    }
  }

  /// Copies the tokens of the selected users, with their idle times, to an empty instance that no other thread uses yet.
  synchronized void copyTo(SimpleTokens target, Predicate<String> users) {
    byUser.forEach((user, names) -> {
      if (users.test(user)) {
        target.byUser.put(user, new ArrayDeque<>(names));
      }
    });
    tokens.forEach((name, token) -> {
      if (target.byUser.containsKey(token.user)) {
        target.tokens.put(name, token);
      }
    });
  }

  synchronized void clear() {
    tokens.clear();
    byUser.clear();
  }

  /// Returns the user of a token, and resets the token's idle time.
  Optional<String> findAndRenew(String name, long nowNanos) {
    Token token = tokens.get(name);
    if (token == null) {
      return Optional.empty();
    }
    token.usedNanos = nowNanos;
    return Optional.of(token.user);
  }

  /// Removes the tokens that have been idle on this member for `ttlNanos`. Call it periodically.
  synchronized void expire(long nowNanos, long ttlNanos) {
    boolean anyExpired =
        tokens
            .values()
            .removeIf(token -> {
              Long used = token.usedNanos;
              if (used == null) {
                token.usedNanos = nowNanos;
                return false;
              }
              return nowNanos - used > ttlNanos;
            });
    if (anyExpired) {
      byUser.values().forEach(all -> all.removeIf(token -> !tokens.containsKey(token)));
      byUser.values().removeIf(Deque::isEmpty);
    }
  }
}
