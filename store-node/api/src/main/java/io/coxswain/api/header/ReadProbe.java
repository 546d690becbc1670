package io.coxswain.api.header;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.RangeRequest;

/// A linearizable read that is made for its response header: it proves that the member is in contact with a quorum and has caught up. An
/// importing, standby or fenced cluster serves it, although it rejects other linearizable reads.
public final class ReadProbe {
  /// Operators of earlier releases send exactly this.
  public static final RangeRequest REQUEST =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFromUtf8("coxswain/probe"))
          .setKeysOnly(true)
          .setLimit(1)
          .build();

  private ReadProbe() {}
}
