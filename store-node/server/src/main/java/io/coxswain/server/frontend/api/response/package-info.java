/// **Builds and sends responses within a memory budget.**
///
/// A response takes memory from the time it is built until the client has read it. `ResponseBudget` bounds that memory, and `Replies` sends
/// the response on the event loop of its call.
///
/// The result of a range is whole or chunked (`RangeResult`). gRPC keeps a whole message in memory, so a large range bypasses it:
///
/// 1. `RangeResponses` finds that the range is too large or too slow to read at once, and waits for the budget.
/// 2. `SteppedScan` computes the size of the response in short steps, so that the event loop can serve other clients in between.
/// 3. `ChunkedRangeEncoder` reads and encodes one chunk at a time.
/// 4. `ChunkedCall` writes the chunks to the HTTP/2 stream (`ChunkSink`). The client receives one ordinary gRPC message.
///
/// Start reading at `RangeResponses`, then `ResponseBudget`.
@NullMarked
package io.coxswain.server.frontend.api.response;

import org.jspecify.annotations.NullMarked;
