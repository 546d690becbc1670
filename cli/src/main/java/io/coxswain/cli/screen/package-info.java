/// **screen — formats reports for the terminal.**
///
/// This package renders tables, charts, units and colour, and shows confirmation prompts. It does not contact
/// a cluster. Colour is used only on a terminal, and control characters in text from a cluster are
/// replaced before it is printed.
///
/// Start reading at [StatusScreen].
@NullMarked
package io.coxswain.cli.screen;

import org.jspecify.annotations.NullMarked;
