package io.coxswain.server.storage.wal;

import io.coxswain.raft.Bytes;

/// One record of a WAL segment.
///
/// @param crc the rolling CRC stored in the record
/// @param end the offset in the segment just after the record
record LogRecord(RecordType type, int crc, Bytes data, long end) {}
