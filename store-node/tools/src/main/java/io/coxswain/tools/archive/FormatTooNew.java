package io.coxswain.tools.archive;

import io.coxswain.server.node.ToolSupport;
import java.io.IOException;

/// An object or a cluster has a data format that this release cannot read.
public final class FormatTooNew extends IOException {
  private FormatTooNew(String subject, long format) {
    super(
        "%s: %s has format %d, but this release reads formats up to %d; use a newer release"
            .formatted(
                ToolSupport.formatTooNewCode(), subject, format, ToolSupport.newestFormat()));
  }

  /// @param subject the object or cluster to name in the error message
  public static void check(String subject, long format) throws FormatTooNew {
    if (format > ToolSupport.newestFormat()) {
      throw new FormatTooNew(subject, format);
    }
  }
}
