/// **apiserver: the fake Kubernetes API server for the tests of the operator and of the CLI.**
///
/// The operator's test jar contains only this package, so it must not use other test classes.
///
/// Start reading at: [RecordingApiServer].
@NullMarked
package io.coxswain.operator.apiserver;

import org.jspecify.annotations.NullMarked;
