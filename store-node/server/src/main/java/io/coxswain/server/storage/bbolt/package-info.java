/// **The bbolt file format, which etcd uses for its database and snapshots.**
///
/// Writes sorted buckets to a file in one pass and reads the buckets of any file, both in bounded memory. The meaning of the buckets belongs to `backup`.
///
/// A file is untrusted input: every page number and length is validated, and no page is read twice.
///
/// Start reading at `Page`, then `BoltWriter`.
@NullMarked
package io.coxswain.server.storage.bbolt;

import org.jspecify.annotations.NullMarked;
