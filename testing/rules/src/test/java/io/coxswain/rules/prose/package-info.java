/// **Checks that documentation, comments and user-visible strings use standard terms.**
///
/// The lists are plain files in `testing/rules/prose`: `terms.txt` applies to all text, `history.txt`
/// to documentation, and `exceptions.txt` allows single uses. `TextKind` selects the files and the
/// parts of them that people read.
///
/// Start reading at: `ProseCheck`.
@NullMarked
package io.coxswain.rules.prose;

import org.jspecify.annotations.NullMarked;
