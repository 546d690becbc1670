/// **Key ranges and sets of them.**
///
/// Reads, deletions, watches and permissions all name their keys with etcd's `key` and `range_end`. Keys are ordered as unsigned bytes.
///
/// Start reading at `KeyRange`, then `KeyRangeSet`.
@NullMarked
package io.coxswain.server.base.keys;

import org.jspecify.annotations.NullMarked;
