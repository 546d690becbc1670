/// **The write-ahead log (WAL).**
///
/// Appends Raft entries and hard states, fsyncs them one batch at a time, and recovers them after a crash. The format is etcd's
/// (server/storage/wal), so etcd's dump tools can read it.
///
/// - Once `sync` has returned, the data is either read back or opening the WAL fails.
/// - At most one batch is not yet fsynced, and a batch never spans two segments.
/// - A failed write or fsync is never retried. A write that succeeds by using the reserved space (`ReservedDisk`) has not failed.
///
/// Start reading at the format below, then `WriteAheadLog`, then `LogReader`.
///
/// **Format.** The WAL is a directory of segments named `<sequence>-<first index>.wal`, both numbers as 16 hex digits. Sequence numbers count up
/// from 0 without gaps. The index is that of the first entry that may follow. A segment is a series of frames, each aligned to 8 bytes:
///
/// | Bytes | Content |
/// |---|---|
/// | 8 | little-endian: record length in the lower 56 bits; if padded, the top byte is `0x80 + padding` |
/// | n | `walpb.Record`: type, rolling CRC-32C, data |
/// | 0..7 | zeros up to the next multiple of 8 |
///
/// A segment begins with a `crc` record (the checksum at the end of the previous segment, or 0 in the first), a `metadata` record (member ID and
/// cluster ID) and, except in the first segment, the hard state. The first segment has an empty `snapshot` record instead. Then come `entry`
/// records, with one hard `state` record at the end of every batch. A `snapshot` record gives the index up to which the state machine is durable
/// without the WAL. The checksum of a record covers its data and everything before it in the WAL. An entry replaces all entries at or after its
/// index. The last record is followed by zeros or by the end of the file.
@NullMarked
package io.coxswain.server.storage.wal;

import org.jspecify.annotations.NullMarked;
