/// **etcd's v3 discovery:** the initial members of a new cluster find each other through keys in another cluster.
///
/// Start reading at: `Discovery`.
@NullMarked
package io.coxswain.server.cluster.discovery;

import org.jspecify.annotations.NullMarked;
