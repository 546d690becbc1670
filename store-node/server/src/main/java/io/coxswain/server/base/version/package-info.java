/// **Feature levels and data formats.**
///
/// Members of different releases can form one cluster because each of them writes only what the cluster's feature level allows. The level
/// is replicated, and rises only when every member supports the new one. Decision 052 lists what a change must do to get a level.
///
/// Start reading at `FeatureLevel`.
@NullMarked
package io.coxswain.server.base.version;

import org.jspecify.annotations.NullMarked;
