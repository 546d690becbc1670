package io.coxswain.crd.v1alpha1;

/// CEL expressions about the status of a StoreCluster before an update. Transition rules append
/// them as exceptions.
final class OldStatus {
  /// Followed by a predicate on the condition `c`, and two closing parentheses.
  private static final String HAS_CONDITION =
      "(has(oldSelf.status) && has(oldSelf.status.conditions) &&"
          + " oldSelf.status.conditions.exists(c, ";

  /// The start of a CEL clause, used as `OR_FIELD + path + WAS_PRUNED`. The clause is true if the
  /// operator reports that an older CRD pruned the field at that path. It lets the user set the
  /// field again.
  static final String OR_FIELD =
      " || "
          + HAS_CONDITION
          + "has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('";

  static final String WAS_PRUNED = "')))";

  /// True while the cluster is being bootstrapped from a backup, and so has no clients.
  static final String RESTORES_AT_BOOTSTRAP =
      "has(oldSelf.status) && has(oldSelf.status.restore) && has(oldSelf.status.restore.phase) &&"
          + " oldSelf.status.restore.phase == 'Running' && !(has(oldSelf.status.bootstrapped) &&"
          + " oldSelf.status.bootstrapped)";

  /// True while authentication is on, so that adding `auth` locks no client out.
  static final String HAS_AUTHENTICATION_ON =
      HAS_CONDITION + "c.type == 'AuthReady' && has(c.status) && c.status == 'True'))";

  /// True while a new cluster does not start because its spec has neither `tls` nor `plaintext`.
  static final String AWAITS_TRANSPORT_CHOICE =
      HAS_CONDITION
          + "c.type == 'SpecAccepted' && has(c.status) && c.status == 'False' && has(c.reason) &&"
          + " c.reason == 'TransportNotChosen'))";

  /// True while the members keep TLS although the spec has lost `tls`.
  static final String KEEPS_TLS = HAS_CONDITION + "has(c.reason) && c.reason == 'TlsKept'))";

  private OldStatus() {}
}
