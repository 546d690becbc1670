/// **keys — reads, writes and watches keys as an ordinary client.**
///
/// It uses only etcd's API and needs no root role, so it also works with etcd and for a user who is
/// limited to a prefix. Reads and watches move to another member after a failure. A write is sent once.
///
/// Start reading at [KeyClient], then [KeyReader].
@NullMarked
package io.coxswain.cli.keys;

import org.jspecify.annotations.NullMarked;
