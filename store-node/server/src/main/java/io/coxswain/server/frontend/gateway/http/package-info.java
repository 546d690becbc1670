/// **HTTP/1.1, HTTP/2 and WebSocket behind one interface.**
///
/// `HttpRouter` passes each request to a `Handler` as an `Exchange`, whichever protocol carried it. Request bodies and idle times are
/// bounded. An HTTP/1.1 connection finishes one response before it handles the next request.
///
/// Start reading at `HttpRouter`, then `Exchange`.
@NullMarked
package io.coxswain.server.frontend.gateway.http;

import org.jspecify.annotations.NullMarked;
