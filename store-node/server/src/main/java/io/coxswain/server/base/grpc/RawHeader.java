package io.coxswain.server.base.grpc;

import io.grpc.InternalMetadata;
import io.grpc.Metadata;

/// Reads a text header as the bytes that the client sent. gRPC's public API decodes them as ASCII.
public final class RawHeader {
  /// The header that etcd's Go client sends with every call.
  public static final Metadata.Key<byte[]> CLIENT_API_VERSION = metadataKey("client-api-version");

  private RawHeader() {}

  public static Metadata.Key<byte[]> metadataKey(String name) {
    return InternalMetadata.keyOf(name, new IdentityMarshaller());
  }

  private static final class IdentityMarshaller
      implements InternalMetadata.TrustedAsciiMarshaller<byte[]> {
    @Override
    public byte[] toAsciiString(byte[] value) {
      return value;
    }

    @Override
    public byte[] parseAsciiString(byte[] serialized) {
      return serialized;
    }
  }
}
