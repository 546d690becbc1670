/// **usage — who uses a member for what, and where the data lie.**
///
/// Job: count calls and watchers by client and prefix, and keys by prefix, while somebody asks for it.
/// Must not touch: gRPC, threads, the state.
/// Invariants: memory is bounded, whatever the keys and however many the clients; sums are exact, also where rows are merged.
/// Start reading at: [TrafficSample], then [KeySizes].
@NullMarked
package io.coxswain.server.usage;

import org.jspecify.annotations.NullMarked;
