/// **client — connections to members, ours and etcd's.**
///
/// Job: addresses, certificates and logins. Everything is read anew for each connection, so renewed credentials need no restart.
/// Start reading at: [Endpoints].
@NullMarked
package io.coxswain.client;

import org.jspecify.annotations.NullMarked;
