package io.coxswain.server.limits.memory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeSet;

/// Sums the sizes of items by [Holder], and finds the largest holder in amortized logarithmic time. Not thread-safe.
///
/// The largest holder is needed only when a pool is full. To keep updates cheap at other times, the
/// holders stay sorted only for a limited number of changes after each such query.
///
/// @param <T> an item, such as a stream or a response
public final class UsageByHolder<T> {
  private final Map<Holder, Account<T>> accounts = new HashMap<>();
  private final TreeSet<Account<T>> bySize = new TreeSet<>(UsageByHolder::compare);

  /// The number of further changes for which `bySize` is maintained. When it reaches 0, `bySize` is
  /// cleared until the next query.
  private int sortedChangesLeft;

  private long accountsOpened;
  private long total;

  private static final class Account<T> {

    private final long number;
    private final LinkedHashMap<T, Long> items = new LinkedHashMap<>();
    private long sum;

    Account(long number) {
      this.number = number;
    }
  }

  private static int compare(Account<?> one, Account<?> other) {
    return one.sum == other.sum
        ? Long.compare(one.number, other.number)
        : Long.compare(one.sum, other.sum);
  }

  /// Adds or resizes an item. A size of 0 removes it.
  public void setItemSize(Holder holder, T item, long size) {
    if (sortedChangesLeft > 0 && --sortedChangesLeft == 0) {
      bySize.clear();
    }
    Account<T> account = accounts.get(holder);
    if (account != null) {
      bySize.remove(account);
    } else if (size == 0) {
      return;
    } else {
      account = new Account<>(accountsOpened++);
      accounts.put(holder, account);
    }
    Long before = size == 0 ? account.items.remove(item) : account.items.put(item, size);
    long growth = before == null ? size : size - before;
    account.sum += growth;
    total += growth;
    if (account.items.isEmpty()) {
      accounts.remove(holder);
    } else if (sortedChangesLeft > 0) {
      bySize.add(account);
    }
  }

  public long total() {
    return total;
  }

  public long heldBy(Holder holder) {
    Account<T> account = accounts.get(holder);
    return account == null ? 0 : account.sum;
  }

  /// A view of a holder's items, oldest first.
  public SequencedSet<T> itemsOf(Holder holder) {
    Account<T> account = accounts.get(holder);
    return account == null ? new LinkedHashSet<>() : account.items.sequencedKeySet();
  }

  /// A view of the largest holder's items, oldest first. It is empty unless that holder has more than `size`.
  public SequencedSet<T> itemsOfLargestHolderAbove(long size) {
    if (sortedChangesLeft == 0) {
      bySize.addAll(accounts.values());
    }
    sortedChangesLeft = accounts.size() + 1;
    return bySize.isEmpty() || bySize.last().sum <= size
        ? new LinkedHashSet<>()
        : bySize.last().items.sequencedKeySet();
  }
}
