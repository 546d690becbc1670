package io.coxswain.server.statemachine.membership;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;

/// Computes member and cluster IDs exactly as etcd does
/// (`server/etcdserver/api/membership/{member,cluster}.go`). All members derive the same IDs
/// without communicating.
public final class MemberIds {

  private MemberIds() {}

  /// Computes the ID of an initial member from its peer URLs and the cluster token.
  public static long ofInitialMember(List<URI> peerUrls, String clusterToken) {
    return sha1Prefix(concatSorted(peerUrls) + clusterToken);
  }

  /// Computes the ID of a member that is added to a running cluster, from its peer URLs and the
  /// current Unix time. The time gives a reused address a new ID.
  public static long ofAddedMember(List<URI> peerUrls, long wallSeconds) {
    return sha1Prefix(concatSorted(peerUrls) + wallSeconds);
  }

  /// Computes the cluster ID from the IDs of the initial members.
  public static long ofCluster(Collection<Long> memberIds) {
    ByteBuffer bytes = ByteBuffer.allocate(memberIds.size() * Long.BYTES);
    memberIds.stream().sorted(Long::compareUnsigned).forEach(bytes::putLong);
    return sha1Prefix(bytes.array());
  }

  private static String concatSorted(List<URI> peerUrls) {
    return String.join("", peerUrls.stream().map(URI::toString).sorted().toList());
  }

  private static long sha1Prefix(String text) {
    return sha1Prefix(text.getBytes(StandardCharsets.UTF_8));
  }

  private static long sha1Prefix(byte[] bytes) {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes)).getLong();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
