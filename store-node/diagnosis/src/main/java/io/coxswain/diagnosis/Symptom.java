package io.coxswain.diagnosis;

import java.util.List;

/// One measurement beyond its limit, at one look.
///
/// @param members the member, or the two ends of the link
/// @param size orders symptoms of one cause
/// @param evidence which number against which limit
record Symptom(Cause cause, List<Long> members, boolean harmful, double size, String evidence) {
  Symptom withSize(double other) {
    return new Symptom(cause, members, harmful, other, evidence);
  }

  static String percent(double share) {
    return share < 0.1 ? Math.round(share * 1000) / 10.0 + " %" : Math.round(share * 100) + " %";
  }
}
