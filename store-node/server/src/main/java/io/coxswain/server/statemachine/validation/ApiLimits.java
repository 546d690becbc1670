package io.coxswain.server.statemachine.validation;

/// The request limits that etcd's `--max-request-bytes` and `--max-txn-ops` set.
///
/// @param maxRequestBytes the maximum size of a proposed request
/// @param maxTxnOps the maximum number of operations per branch, summed along each path of nested
///     transactions
public record ApiLimits(int maxRequestBytes, int maxTxnOps) {
  /// etcd's defaults.
  public static final ApiLimits DEFAULT = new ApiLimits(1_572_864, 128);

  /// The margin by which gRPC's message size limit exceeds the request size limit.
  private static final int TRANSPORT_OVERHEAD_BYTES = 512 * 1024;

  public ApiLimits {
    if (maxRequestBytes < 1 || maxTxnOps < 1) {
      throw new IllegalArgumentException(
          "limits must be >= 1, were %d bytes and %d operations"
              .formatted(maxRequestBytes, maxTxnOps));
    }
  }

  /// Returns gRPC's size limit for incoming messages.
  public int maxInboundMessageBytes() {
    return (int) Math.min(Integer.MAX_VALUE, (long) maxRequestBytes + TRANSPORT_OVERHEAD_BYTES);
  }
}
