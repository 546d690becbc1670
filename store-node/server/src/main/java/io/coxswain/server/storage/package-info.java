/// **Keeps the WAL and the key-value store on disk.**
///
/// | package | job |
/// |---|---|
/// | `wal` | the write-ahead log |
/// | `mvcc` | the multi-version key-value store |
/// | `mvcc.index` | the in-memory key index |
/// | `bbolt` | the file format of etcd's database |
/// | `rocks` | `StateStore` on RocksDB |
///
/// Start reading at `WriteAheadLog` and `MvccStore`.
@NullMarked
package io.coxswain.server.storage;

import org.jspecify.annotations.NullMarked;
