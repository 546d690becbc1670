/// **backup — where a cluster stands with its backups, a restore and an import.**
///
/// Job: pure readings of a view, shared by objects, plans and status. The work is done by pods of the store's image (decisions 028 to 030).
/// Invariants: a cluster that is to be born with data never starts empty; a restore counts from one write of the status on, and not before.
/// Start reading at: [Restores].
@NullMarked
package io.coxswain.operator.backup;

import org.jspecify.annotations.NullMarked;
