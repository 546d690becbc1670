package io.coxswain.server.frontend.api.response;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;

/// The errors for responses that exceed a size limit, each with advice for the client. A plain
/// range is limited only by the maximum size of a gRPC message.
enum TooLarge {
  /// The response to a transaction, or to a put or delete with `prev_kv`, is too large.
  TXN(
      "the keys that the request reads and compares do not fit in memory; request fewer keys, use"
          + " keys_only, count_only or a limit, omit prev_kv, or read the ranges outside a"
          + " transaction"),
  SORTED_RANGE(
      "the range has too many keys to sort in memory; request fewer keys, set a limit, or omit the"
          + " sort order and target to get the keys sorted by key"),
  MESSAGE(
      "the response does not fit in one gRPC message; read the keys in pages (limit), or use"
          + " keys_only or count_only"),
  LEASE_KEYS("the lease has too many keys to list; find them with a range request");

  private final String advice;

  TooLarge(String advice) {
    this.advice = advice;
  }

  RequestFailed toException() {
    return RequestFailed.withAdvice(WireError.REQUEST_TOO_LARGE, advice);
  }
}
