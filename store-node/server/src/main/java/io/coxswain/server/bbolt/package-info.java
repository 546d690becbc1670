/// **bbolt — the file format of etcd's database, and so of its snapshots.**
///
/// Job: write sorted buckets as a file in one pass, and read the buckets of any file, both in bounded memory.
/// Must not touch: what the buckets mean; that is `backup`'s.
/// Invariants: a file is foreign input: every page number and length is checked, and no page is read twice.
/// Start reading at: `Page`, then `BoltWriter`.
@NullMarked
package io.coxswain.server.bbolt;

import org.jspecify.annotations.NullMarked;
