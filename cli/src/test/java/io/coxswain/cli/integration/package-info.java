/// **integration — the command line and `store-node/client` against real members.**
///
/// All tests share three members ([SharedMembers]). The commands that need Kubernetes reach them
/// through a [RecordingApiServer]; no operator runs.
///
/// Start reading at [EndpointCommandsIT].
@NullMarked
package io.coxswain.cli.integration;

import org.jspecify.annotations.NullMarked;
