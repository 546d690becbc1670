/// **keys: the history of keys, and the restore of one prefix into a running cluster.**
///
/// [KeyHistory] attributes each change of a replay to its log entry. [PrefixRestore] compares a past state with the cluster through
/// [PrefixDiff], and writes the difference through [GuardedWriter].
///
/// Invariants:
/// - Changes come from the members' state machine, never from interpreting requests.
/// - Nothing is written unless [SpaceCheck] finds room for all changes.
/// - Every write compares the key's revision with the one that was read.
/// - Memory holds one page of each side and one transaction. The plan is on disk.
/// - Keys, values and user names reach a terminal only through `KeyText`.
///
/// Start reading at [PrefixRestore].
@NullMarked
package io.coxswain.tools.keys;

import org.jspecify.annotations.NullMarked;
