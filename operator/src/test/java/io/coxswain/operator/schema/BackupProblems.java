package io.coxswain.operator.schema;

import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import java.util.List;

/// Gives the model the operator's real validation of a spec with backups.
public final class BackupProblems {
  private BackupProblems() {}

  public static List<String> of(StoreClusterSpec spec) {
    return spec.backup() == null || spec.backup().schedule() == null
        ? List.of()
        : SpecRules.broken(spec);
  }
}
