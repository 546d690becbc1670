package io.coxswain.server.storage.mvcc;

/// The hash of the MVCC history up to a revision. Two members' hashes are comparable if they have
/// the same `compactRevision` and `hashRevision`.
///
/// @param hash CRC-32C as an unsigned 32-bit number, by etcd's HashKV definition
/// @param compactRevision the compacted revision; -1 if never compacted, as in etcd
/// @param hashRevision the last revision that the hash covers
/// @param currentRevision the store's revision when the hash was computed
public record KvHashResult(
    int hash, long compactRevision, long hashRevision, long currentRevision) {}
