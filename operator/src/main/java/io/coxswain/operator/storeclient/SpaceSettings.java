package io.coxswain.operator.storeclient;

import java.time.Duration;
import java.util.Optional;

/// A member's quota and history retention. The member persists both, so they survive its restarts
/// and do not depend on the operator.
///
/// @param quotaBytes the data size that raises the NOSPACE alarm
/// @param retention how long old revisions are kept. Zero disables auto-compaction. Empty means
///     that the member uses another compaction mode, which the operator never sets.
public record SpaceSettings(long quotaBytes, Optional<Duration> retention) {}
