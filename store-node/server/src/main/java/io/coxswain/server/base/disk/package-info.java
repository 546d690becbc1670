/// **The data directory of a member.**
///
/// Defines the location of each file ([DataLayout]), replaces small files atomically, and reserves space for the WAL so that a cluster can recover
/// from a full disk. The package does not interpret the files.
///
/// After a crash, a small file has either its old or its new content. A checksum detects a corrupt file.
///
/// Start reading at `DataLayout`.
@NullMarked
package io.coxswain.server.base.disk;

import org.jspecify.annotations.NullMarked;
