/// **Checks a request without looking at the store.**
///
/// The checks, their order and their errors are etcd's. The package lies below `apply`, so that any code that proposes a request can use it.
///
/// Start reading at `RequestChecks`.
@NullMarked
package io.coxswain.server.statemachine.validation;

import org.jspecify.annotations.NullMarked;
