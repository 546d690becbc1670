/// **backup — the state of a cluster's backups, restore, import and standby.**
///
/// Job: derive that state from a view, for `resource`, `plan`, `task` and `status`. Auxiliary pods that run the store's image do the actual
/// work (decisions 028 to 030).
/// Invariants: a cluster that is to bootstrap from a backup, an import or a primary does not start empty. A restore takes effect with one status write.
/// A failed read of StoreTasks or StoreBackups delays a restore and does not cancel it.
/// Start reading at: [Restores].
@NullMarked
package io.coxswain.operator.backup;

import org.jspecify.annotations.NullMarked;
