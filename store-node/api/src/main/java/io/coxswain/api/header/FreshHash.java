package io.coxswain.api.header;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

/// A request header that makes `HashKV` hash the current data, instead of returning a hash that was
/// computed before the last compaction.
public final class FreshHash {
  public static final Metadata.Key<String> HEADER =
      Metadata.Key.of("coxswain-fresh-hash", Metadata.ASCII_STRING_MARSHALLER);

  private FreshHash() {}

  public static ClientInterceptor interceptor() {
    Metadata headers = new Metadata();
    headers.put(HEADER, "true");
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }
}
