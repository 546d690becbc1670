package io.coxswain.operator.status;

/// Rounds a measurement to two significant digits, so that noise does not change the status.
final class TwoDigits {
  private TwoDigits() {}

  static long round(long value) {
    long unit = 1;
    for (long rest = value; rest >= 100; rest /= 10) {
      unit *= 10;
    }
    return (value + unit / 2) / unit * unit;
  }
}
