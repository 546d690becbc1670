/// **Counts and times the calls of clients.**
///
/// The classes here only observe: they do not change a request or its outcome. They record the gRPC and request metrics under etcd's names.
///
/// Start reading at `CallCounts`, then `RequestTimes`.
@NullMarked
package io.coxswain.server.frontend.api.metrics;

import org.jspecify.annotations.NullMarked;
