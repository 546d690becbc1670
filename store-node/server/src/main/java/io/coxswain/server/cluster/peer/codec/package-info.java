/// **Encodes and decodes peer messages, with their checksums.**
///
/// The package starts no thread and does no I/O.
///
/// Start reading at [MessageEncoder], then [EnvelopeCodec].
@NullMarked
package io.coxswain.server.cluster.peer.codec;

import org.jspecify.annotations.NullMarked;
