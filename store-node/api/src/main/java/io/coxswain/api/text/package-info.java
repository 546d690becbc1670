/// **Text from clients, made safe to print.**
///
/// Logs, errors, terminals and support bundles share this package, so that a key or a name cannot forge a line or control a terminal.
///
/// Start reading at `SafeText`.
@NullMarked
package io.coxswain.api.text;

import org.jspecify.annotations.NullMarked;
