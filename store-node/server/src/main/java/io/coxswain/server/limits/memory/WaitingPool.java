package io.coxswain.server.limits.memory;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A bounded pool whose requests wait while it is full. Holders are served round-robin.
///
/// The pool selects the entries to grant, reject or evict, and its owner notifies their clients.
/// Not thread-safe: the owner's lock guards the pool and its entries.
///
/// @param <T> a request or a response
public final class WaitingPool<T extends WaitingPool.Entry> {
  /// @param capacity the size of the pool. A larger entry is granted when the pool is empty.
  /// @param softCapacity the total usage above which a holder with more than `share` bytes must
  ///     wait
  /// @param share a holder with at most this many bytes is not evicted for being the largest
  /// @param congestedNanos the wait after which the newest entries are served first
  /// @param starvedNanos the wait after which an entry can evict granted entries, if they have held
  ///     their memory at least as long
  /// @param timeoutNanos the wait after which an entry is rejected
  public record Limits(
      long capacity,
      long softCapacity,
      long share,
      long congestedNanos,
      long starvedNanos,
      long timeoutNanos) {}

  /// The pool's state for one request or response. Callers subclass it to save an allocation.
  public abstract static class Entry {
    public final Holder holder;

    /// When the entry was granted memory or its client last made progress. Subclasses update it on
    /// progress.
    protected long progressNanos;

    /// When the entry was queued or, once it is granted, when it was granted.
    long sinceNanos;

    long bytes;

    protected Entry(Holder holder) {
      this.holder = holder;
    }

    public final long bytes() {
      return bytes;
    }

    public final long stalledNanos(long now) {
      return now - progressNanos;
    }
  }

  private final Limits limits;
  private final LongSupplier nanoTime;

  /// The waiting entries that continue a transfer, such as the next chunk of a response. They are
  /// served alternately with new entries, so that neither kind can starve the other.
  private final FairQueue<T> continuations = new FairQueue<>();

  private final FairQueue<T> newEntries = new FairQueue<>();
  private final SequencedSet<T> newEntriesByAge = new LinkedHashSet<>();
  private final Set<T> granted = new LinkedHashSet<>();
  private final UsageByHolder<T> holdings = new UsageByHolder<>();
  private boolean preferNewEntry;
  private boolean newestTurn;

  public WaitingPool(Limits limits, LongSupplier nanoTime) {
    this.limits = limits;
    this.nanoTime = nanoTime;
  }

  public long used() {
    return holdings.total();
  }

  public boolean hasWaiting() {
    return !newEntries.isEmpty() || !continuations.isEmpty();
  }

  public boolean fits(long bytes) {
    return used() == 0 || used() + bytes <= limits.capacity;
  }

  /// Whether a request would have to wait: the pool is full, other entries are queued ahead of it,
  /// or `bytes` would exceed the holder's limit.
  public boolean mustWait(Holder holder, long bytes) {
    return used() >= limits.capacity
        || exceedsShare(holder, bytes)
        || nextHolderQueue(newEntries) != null
        || nextHolderQueue(continuations) != null;
  }

  /// Queues an entry for [#grantNext()].
  ///
  /// @param continuation whether it continues a transfer; if so, it waits until it is granted
  public void enqueue(T entry, long bytes, boolean continuation) {
    entry.bytes = bytes;
    entry.sinceNanos = nanoTime.getAsLong();
    (continuation ? continuations : newEntries).add(entry.holder, entry);
    if (!continuation) {
      newEntriesByAge.add(entry);
    }
  }

  /// Removes an entry from the queue, and returns whether it was waiting. An entry that continues a
  /// transfer cannot be cancelled.
  public boolean cancel(T entry) {
    newEntries.remove(entry.holder, entry);
    return newEntriesByAge.remove(entry);
  }

  /// Grants memory to the next waiting entry and returns it. Returns null if that entry does not
  /// fit.
  public @Nullable T grantNext() {
    if (!hasWaiting()) {
      return null;
    }
    SequencedSet<T> continuing = nextHolderQueue(continuations);
    T next = continuing == null || preferNewEntry ? nextNewEntry() : null;
    if (next == null && continuing != null) {
      next = continuing.getFirst();
    }
    if (next == null || !fits(next.bytes)) {
      return null;
    }
    boolean isNew = newEntriesByAge.remove(next);
    preferNewEntry = !isNew;
    newestTurn ^= isNew;
    (isNew ? newEntries : continuations).markServed(next.holder, next);
    grant(next, next.bytes);
    return next;
  }

  /// Grants an entry that is not queued, or resizes a granted one, without checking the limits.
  public void grant(T entry, long bytes) {
    if (granted.add(entry)) {
      entry.sinceNanos = nanoTime.getAsLong();
      entry.progressNanos = entry.sinceNanos;
    }
    entry.bytes = bytes;
    holdings.setItemSize(entry.holder, entry, bytes);
  }

  public void release(T entry) {
    granted.remove(entry);
    holdings.setItemSize(entry.holder, entry, 0);
  }

  /// Returns a copy of the granted entries, oldest first.
  public List<T> grantedEntries() {
    return List.copyOf(granted);
  }

  /// Returns the entries that have waited too long. The caller must cancel and reject them.
  public List<T> timedOutEntries() {
    return entriesOlderThan(limits.timeoutNanos, newEntries.stream()).toList();
  }

  /// Returns the total size of the entries that have waited for [Limits#congestedNanos()].
  public long longWaitingBytes() {
    Stream<T> waiting = Stream.concat(continuations.stream(), newEntries.stream());
    return entriesOlderThan(limits.congestedNanos, waiting).mapToLong(Entry::bytes).sum();
  }

  /// Returns each holder's oldest waiting entry if it has waited for [Limits#starvedNanos()], in
  /// round-robin order.
  public List<T> oldestStarvedEntryPerHolder() {
    Stream<T> oldest = newEntries.holderQueues().stream().map(SequencedSet::getFirst);
    return entriesOlderThan(limits.starvedNanos, oldest).toList();
  }

  /// Returns the oldest entry that has waited for [Limits#starvedNanos()] and whose holder uses no
  /// memory in this pool, or null.
  public @Nullable T findStarvedEntryOfHolderWithoutGrants() {
    return entriesOlderThan(limits.starvedNanos, newEntriesByAge.stream())
        .filter(each -> holdings.heldBy(each.holder) == 0)
        .findFirst()
        .orElse(null);
  }

  /// Returns the granted entries that may be evicted to make room for `starved`, oldest first. This
  /// reclaims memory from clients that are very slow but never stall.
  ///
  /// The candidates belong to the holder that uses the most memory, and are at least
  /// [Limits#starvedNanos()] old. That holder must exceed its share, and must use more than the
  /// holder of `starved` would after the grant.
  public List<T> evictionCandidatesFor(T starved) {
    long level = Math.max(holdings.heldBy(starved.holder) + starved.bytes, limits.share);
    return entriesOlderThan(limits.starvedNanos, holdings.itemsOfLargestHolderAbove(level).stream())
        .toList();
  }

  private Stream<T> entriesOlderThan(long nanos, Stream<T> entries) {
    long now = nanoTime.getAsLong();
    return entries.filter(each -> now - each.sinceNanos >= nanos);
  }

  private boolean exceedsShare(Holder holder, long more) {
    return used() + more > limits.softCapacity && holdings.heldBy(holder) > limits.share;
  }

  /// Returns the waiting entries of the next holder that is within its share.
  private @Nullable SequencedSet<T> nextHolderQueue(FairQueue<T> queue) {
    for (SequencedSet<T> entries : queue.holderQueues()) {
      if (!exceedsShare(entries.getFirst().holder, entries.getFirst().bytes)) {
        return entries;
      }
    }
    return null;
  }

  /// Picks the next new entry: FIFO normally, and LIFO under congestion.
  ///
  /// Under congestion, many older entries probably belong to stalled clients, and an entry queued
  /// behind them would time out. With many stalled clients, round-robin also takes too long to
  /// reach a healthy one. Every second pick therefore takes the newest entry of any holder.
  private @Nullable T nextNewEntry() {
    SequencedSet<T> entries = nextHolderQueue(newEntries);
    if (entries == null) {
      return null;
    }
    T first = entries.getFirst();
    T newest = (newestTurn ? newEntriesByAge : entries).getLast();
    boolean congested = nanoTime.getAsLong() - first.sinceNanos >= limits.congestedNanos;
    return congested && !exceedsShare(newest.holder, newest.bytes) ? newest : first;
  }
}
