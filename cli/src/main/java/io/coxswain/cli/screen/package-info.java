/// **screen — reports as text for people.**
///
/// Job: tables, units, colour, and the questions before an act.
/// Must not touch: clusters.
/// Invariants: colour only on a terminal; no control character that came from a cluster reaches one.
/// Start reading at: [StatusScreen].
@NullMarked
package io.coxswain.cli.screen;

import org.jspecify.annotations.NullMarked;
