/// **Bounds the memory that client connections and incoming requests take.**
///
/// `ConnectionLimit` and `StreamLimit` reject connections and streams for which there is no memory. `InboundBudget` accounts for requests
/// that have partly arrived, and `InboundFlow` slows their senders down with HTTP/2 flow control.
///
/// `ClientConnection` determines the user or connection whose share a request counts against, and `StreamBudget` holds the pools for open calls.
///
/// Start reading at `InboundBudget`, then `ConnectionLimit`.
@NullMarked
package io.coxswain.server.frontend.gateway.limits;

import org.jspecify.annotations.NullMarked;
