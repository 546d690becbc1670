package io.coxswain.crd.v1alpha1;

/// CEL expressions about the status of a StoreCluster before an update. Transition rules append
/// them as exceptions.
final class OldStatus {
  /// The start of a CEL clause, used as `OR_FIELD + path + WAS_PRUNED`. The clause is true if the
  /// operator reports that an older CRD pruned the field at that path. It lets the user set the
  /// field again.
  static final String OR_FIELD =
      " || (has(oldSelf.status) && has(oldSelf.status.conditions) &&"
          + " oldSelf.status.conditions.exists(c, has(c.reason) && c.reason == 'FieldsPruned' &&"
          + " has(c.message) && c.message.contains('";

  static final String WAS_PRUNED = "')))";

  /// True while the cluster is being bootstrapped from a backup, and so has no clients.
  static final String RESTORES_AT_BOOTSTRAP =
      "has(oldSelf.status) && has(oldSelf.status.restore) && has(oldSelf.status.restore.phase) &&"
          + " oldSelf.status.restore.phase == 'Running' && !(has(oldSelf.status.bootstrapped) &&"
          + " oldSelf.status.bootstrapped)";

  private OldStatus() {}
}
