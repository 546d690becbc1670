package io.coxswain.server.cluster.peer;

import io.coxswain.api.peer.Envelope;
import java.util.zip.CRC32C;

/// Envelopes as released members write them, with the checksum at the place of its field number.
final class ReleasedEnvelopes {
  private ReleasedEnvelopes() {}

  static Envelope sealed(Envelope.Builder envelope) {
    CRC32C checksum = new CRC32C();
    checksum.update(envelope.build().toByteArray());
    return envelope.setCrc32C((int) checksum.getValue()).build();
  }
}
