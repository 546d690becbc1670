/// **Fatal errors of a member, and failures of single requests.**
///
/// A `StoreFault` is fatal. It has an error code, and its message says what happened, why, and what to do. `docs/errors.md` explains every
/// code once, and a test checks that.
///
/// A fatal error is never a response to a client. A request fails with `RequestFailed`, which carries one of etcd's errors.
///
/// Start reading at `StoreFault`.
@NullMarked
package io.coxswain.server.base.fault;

import org.jspecify.annotations.NullMarked;
