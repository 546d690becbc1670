/// **Request headers and conventions that Coxswain adds to etcd's API.**
///
/// Start reading at: `FreshHash`.
@NullMarked
package io.coxswain.api.header;

import org.jspecify.annotations.NullMarked;
