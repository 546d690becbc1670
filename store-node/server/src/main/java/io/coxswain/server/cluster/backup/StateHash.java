package io.coxswain.server.cluster.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.server.storage.bbolt.BucketEntry;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// Computes `Maintenance.Hash`: a CRC-32C over all buckets except `meta`, which is specific to a
/// member. As in etcd, members agree once they have applied the same entries and finished
/// compacting.
final class StateHash implements ExportLane.Work {
  private final Consumer<HashResponse> out;
  private final CRC32C crc = new CRC32C();
  private int hash;

  StateHash(Consumer<HashResponse> out) {
    this.out = out;
  }

  @Override
  public boolean step(StateScan scan) throws IOException {
    boolean done = scan.step(new StateScan.Sink(this::add, this::endBucket, false));
    if (done) {
      out.accept(
          HashResponse.newBuilder()
              .setHeader(ResponseHeader.newBuilder().setRevision(scan.revision()))
              .setHash(hash)
              .build());
    }
    return done;
  }

  private void add(BucketEntry entry) {
    crc.update(entry.key().asReadOnlyByteBuffer());
    crc.update(entry.value().asReadOnlyByteBuffer());
  }

  /// Adds the bucket's name to the CRC and saves the CRC as the hash, unless the bucket is `meta`.
  /// The entries of `meta` are added to the CRC too, but that bucket is scanned last, so they never
  /// reach the saved hash.
  private void endBucket(String name) {
    if (!name.equals(EtcdSchema.META)) {
      crc.update(name.getBytes(US_ASCII));
      hash = (int) crc.getValue();
    }
  }
}
