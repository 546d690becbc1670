package io.coxswain.api.error;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toUnmodifiableMap;

import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// Every error that an etcd v3 client can receive, with its exact text. Clients (etcd's own, jetcd,
/// Patroni) recognize errors by their text, so the text is part of the wire format.
///
/// Source: etcd `api/v3rpc/rpctypes/error.go`. `WireErrorTest` compares every code and text with
/// it.
public enum WireError {
  EMPTY_KEY(Code.INVALID_ARGUMENT, "key is not provided"),
  KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "key not found"),
  VALUE_PROVIDED(Code.INVALID_ARGUMENT, "value is provided"),
  LEASE_PROVIDED(Code.INVALID_ARGUMENT, "lease is provided"),
  TOO_MANY_OPS(Code.INVALID_ARGUMENT, "too many operations in txn request"),
  DUPLICATE_KEY(Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
  INVALID_CLIENT_API_VERSION(Code.INVALID_ARGUMENT, "invalid client api version"),
  INVALID_SORT_OPTION(Code.INVALID_ARGUMENT, "invalid sort option"),
  COMPACTED(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
  FUTURE_REV(Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
  NO_SPACE(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
  LEASE_NOT_FOUND(Code.NOT_FOUND, "requested lease not found"),
  LEASE_EXIST(Code.FAILED_PRECONDITION, "lease already exists"),
  LEASE_TTL_TOO_LARGE(Code.OUT_OF_RANGE, "too large lease TTL"),
  WATCH_CANCELED(Code.CANCELLED, "watch canceled"),
  MEMBER_EXIST(Code.FAILED_PRECONDITION, "member ID already exist"),
  PEER_URL_EXIST(Code.FAILED_PRECONDITION, "Peer URLs already exists"),
  MEMBER_NOT_ENOUGH_STARTED(
      Code.FAILED_PRECONDITION,
      Code.UNKNOWN,
      "re-configuration failed due to not enough started members"),
  MEMBER_BAD_URLS(Code.INVALID_ARGUMENT, "given member URLs are invalid"),
  MEMBER_NOT_FOUND(Code.NOT_FOUND, "member not found"),
  MEMBER_NOT_LEARNER(Code.FAILED_PRECONDITION, "can only promote a learner member"),
  LEARNER_NOT_READY(
      Code.FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),
  TOO_MANY_LEARNERS(Code.FAILED_PRECONDITION, "too many learner members in cluster"),
  CLUSTER_ID_MISMATCH(Code.FAILED_PRECONDITION, "cluster ID mismatch"),
  REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "request is too large"),
  TOO_MANY_REQUESTS(Code.RESOURCE_EXHAUSTED, Code.UNKNOWN, "too many requests"),
  ROOT_USER_NOT_EXIST(Code.FAILED_PRECONDITION, "root user does not exist"),
  ROOT_ROLE_NOT_EXIST(Code.FAILED_PRECONDITION, "root user does not have root role"),
  USER_ALREADY_EXIST(Code.FAILED_PRECONDITION, "user name already exists"),
  USER_EMPTY(Code.INVALID_ARGUMENT, "user name is empty"),
  USER_NOT_FOUND(Code.FAILED_PRECONDITION, "user name not found"),
  ROLE_ALREADY_EXIST(Code.FAILED_PRECONDITION, "role name already exists"),
  ROLE_NOT_FOUND(Code.FAILED_PRECONDITION, "role name not found"),
  ROLE_EMPTY(Code.INVALID_ARGUMENT, "role name is empty"),
  AUTH_FAILED(Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
  PERMISSION_NOT_GIVEN(Code.INVALID_ARGUMENT, "permission not given"),
  PERMISSION_DENIED(Code.PERMISSION_DENIED, "permission denied"),
  ROLE_NOT_GRANTED(Code.FAILED_PRECONDITION, "role is not granted to the user"),
  PERMISSION_NOT_GRANTED(Code.FAILED_PRECONDITION, "permission is not granted to the role"),
  AUTH_NOT_ENABLED(Code.FAILED_PRECONDITION, "authentication is not enabled"),
  INVALID_AUTH_TOKEN(Code.UNAUTHENTICATED, "invalid auth token"),
  INVALID_AUTH_MGMT(Code.INVALID_ARGUMENT, "invalid auth management"),
  AUTH_OLD_REVISION(Code.INVALID_ARGUMENT, "revision of auth store is old"),
  NO_LEADER(Code.UNAVAILABLE, "no leader"),
  NOT_LEADER(Code.FAILED_PRECONDITION, "not leader"),
  LEADER_CHANGED(Code.UNAVAILABLE, "leader changed"),
  NOT_CAPABLE(Code.FAILED_PRECONDITION, "not capable"),
  STOPPED(Code.UNAVAILABLE, "server stopped"),
  TIMEOUT(Code.UNAVAILABLE, "request timed out"),
  TIMEOUT_DUE_TO_LEADER_FAIL(
      Code.UNAVAILABLE, "request timed out, possibly due to previous leader failure"),
  TIMEOUT_DUE_TO_CONNECTION_LOST(
      Code.UNAVAILABLE, "request timed out, possibly due to connection lost"),
  TIMEOUT_WAIT_APPLIED_INDEX(
      Code.UNAVAILABLE, "request timed out, waiting for the applied index took too long"),
  UNHEALTHY(Code.UNAVAILABLE, "unhealthy cluster"),
  CORRUPT(Code.DATA_LOSS, "corrupt cluster"),
  NOT_SUPPORTED_FOR_LEARNER(Code.FAILED_PRECONDITION, "rpc not supported for learner"),
  BAD_LEADER_TRANSFEREE(Code.FAILED_PRECONDITION, "bad leader transferee"),
  WRONG_DOWNGRADE_VERSION_FORMAT(Code.INVALID_ARGUMENT, "wrong downgrade target version format"),
  INVALID_DOWNGRADE_TARGET_VERSION(Code.INVALID_ARGUMENT, "invalid downgrade target version"),
  CLUSTER_VERSION_UNAVAILABLE(
      Code.FAILED_PRECONDITION, "cluster version not found during downgrade"),
  DOWNGRADE_IN_PROCESS(Code.FAILED_PRECONDITION, "cluster has a downgrade job in progress"),
  NO_INFLIGHT_DOWNGRADE(Code.FAILED_PRECONDITION, "no inflight downgrade job"),
  CANCELED(Code.CANCELLED, "request canceled"),
  DEADLINE_EXCEEDED(Code.DEADLINE_EXCEEDED, "context deadline exceeded");

  private static final Map<String, WireError> BY_TEXT =
      Arrays.stream(values()).collect(toUnmodifiableMap(WireError::text, error -> error));

  private final Code catalogueCode;
  private final Status status;

  WireError(Code code, String text) {
    this(code, code, text);
  }

  /// Creates an error that etcd sends with a different code than its catalogue lists, because
  /// `v3rpc/util.go` returns the error's client-side form. Coxswain sends the same code as etcd.
  WireError(Code catalogueCode, Code sentCode, String text) {
    this.catalogueCode = catalogueCode;
    this.status = sentCode.toStatus().withDescription("etcdserver: " + text);
  }

  /// The code in etcd's error catalogue, which etcd's clients derive from the text.
  public Code catalogueCode() {
    return catalogueCode;
  }

  /// The text on the wire, prefix included.
  public String text() {
    return requireNonNull(status.getDescription());
  }

  /// The gRPC status that is sent to the client.
  public Status status() {
    return status;
  }

  public StatusRuntimeException asException() {
    return status.asRuntimeException();
  }

  /// The error with this exact text.
  public static Optional<WireError> ofText(String text) {
    return Optional.ofNullable(BY_TEXT.get(text));
  }

  /// Finds the error by the status description, ignoring the code.
  public static Optional<WireError> of(Status status) {
    return Optional.ofNullable(status.getDescription()).flatMap(WireError::ofText);
  }
}
