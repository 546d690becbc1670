/// **Discovery:** the initial members of a new cluster find each other through keys in another cluster, or through DNS.
///
/// Start reading at: `Discovery`.
@NullMarked
package io.coxswain.server.cluster.discovery;

import org.jspecify.annotations.NullMarked;
