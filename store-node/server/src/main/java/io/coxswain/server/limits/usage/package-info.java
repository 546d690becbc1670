/// **Usage statistics by client and key prefix.**
///
/// On request, counts calls and watchers by client and prefix, and keys by prefix. The package does not use gRPC, threads or the state store.
///
/// Memory use is bounded for any keys and any number of clients. Totals are exact, even when rows are merged.
///
/// Start reading at [TrafficSample], then [KeySizes].
@NullMarked
package io.coxswain.server.limits.usage;

import org.jspecify.annotations.NullMarked;
