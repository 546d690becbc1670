/// **Encoding of Raft entries in etcd's format.**
///
/// Converts entry payloads, without loss, between the types of the Raft core and the form that etcd's WAL and peers use (`raftpb`).
///
/// Decoding an encoded record gives an equal record. The bytes of a command are never copied or changed. Invalid input is rejected with
/// `UnreadableEntry` and never partly decoded.
///
/// Start reading at `PayloadCodec`.
@NullMarked
package io.coxswain.server.base.wire;

import org.jspecify.annotations.NullMarked;
