package io.coxswain.server.statemachine.watch;

import io.coxswain.server.statemachine.watch.WatchStream.ResumeRule;

/// Tracks the revision at which a watcher's client would resume if its stream ended. A client
/// derives that revision from the last response that it has received. Watch lane only.
final class ResumePoint {
  /// The revision at which the client resumes unless a progress notification follows.
  private long revision;

  /// The newest revision with an event that the watcher must not receive after resuming, or 0. The
  /// watcher has either received that event, or was created after it.
  private long unwantedRevision;

  /// The revision of the last response if that was a progress notification, otherwise 0.
  private long progressRevision;

  private ResumePoint(long revision, long unwantedRevision) {
    this.revision = revision;
    this.unwantedRevision = unwantedRevision;
  }

  static ResumePoint forStartRevision(long startRevision) {
    return new ResumePoint(startRevision, 0);
  }

  /// The point of a watcher without a start revision. Its client resumes at the revision of its
  /// creation, although the watcher begins with the next one.
  ///
  /// @param mayMatch whether that revision may have an event in the watcher's range
  static ResumePoint forCreationAt(long currentRevision, boolean mayMatch) {
    return new ResumePoint(currentRevision, mayMatch ? currentRevision : 0);
  }

  void onEventSent(long eventRevision) {
    revision = eventRevision + 1;
    unwantedRevision = eventRevision;
    progressRevision = 0;
  }

  void onProgressSent(long notifiedRevision) {
    progressRevision = notifiedRevision;
  }

  /// Whether the client would resume without an unwanted event, and at a revision that is not
  /// compacted.
  boolean isSafe(ResumeRule rule, long compactedRevision) {
    return isSafeAt(resumeRevision(rule), compactedRevision);
  }

  /// Whether a progress notification would make the client resume safely, and later than without it.
  boolean isImprovedByProgress(long notifiedRevision, ResumeRule rule, long compactedRevision) {
    long improved = revisionAfterProgress(notifiedRevision, rule);
    return improved > resumeRevision(rule) && isSafeAt(improved, compactedRevision);
  }

  private boolean isSafeAt(long resumeRevision, long compactedRevision) {
    return resumeRevision > unwantedRevision && resumeRevision >= compactedRevision;
  }

  private long resumeRevision(ResumeRule rule) {
    return progressRevision == 0 ? revision : revisionAfterProgress(progressRevision, rule);
  }

  private static long revisionAfterProgress(long notifiedRevision, ResumeRule rule) {
    return rule == ResumeRule.AFTER_PROGRESS ? notifiedRevision + 1 : notifiedRevision;
  }
}
