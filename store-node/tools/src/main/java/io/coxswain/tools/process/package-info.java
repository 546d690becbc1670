/// **process: the parts that the backup agent, the importer and the replicator share.**
///
/// [Worker] repeats a step and backs off while it fails. [StatusServer] reports the status and accepts requests over HTTP.
///
/// Start reading at [Worker].
@NullMarked
package io.coxswain.tools.process;

import org.jspecify.annotations.NullMarked;
