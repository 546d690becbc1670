package io.coxswain.diagnosis;

import java.util.List;

/// A measurement that exceeds its threshold in one assessment round.
///
/// @param members the member, or the two ends of the link
/// @param magnitude ranks symptoms with the same cause
/// @param evidence text for the user that states the measurement and the threshold
record Symptom(
    Cause cause, List<Long> members, boolean harmful, double magnitude, String evidence) {
  Symptom withMagnitude(double newMagnitude) {
    return new Symptom(cause, members, harmful, newMagnitude, evidence);
  }

  static String formatPercent(double share) {
    return share < 0.1 ? Math.round(share * 1000) / 10.0 + " %" : Math.round(share * 100) + " %";
  }
}
