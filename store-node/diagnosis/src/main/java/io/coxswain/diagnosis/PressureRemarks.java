package io.coxswain.diagnosis;

import static io.coxswain.diagnosis.Symptom.formatPercent;

import io.coxswain.api.telemetry.HostTelemetry;

/// Remarks on a host's I/O and memory pressure, to append to a finding's evidence. They are empty if the pressure is low.
final class PressureRemarks {
  private static final double PRESSURE_NOTABLE = 0.1;

  private PressureRemarks() {}

  static String describeIoPressure(HostTelemetry host) {
    return describePressure("I/O", host.getIoPressure(), host.getHostIoPressure());
  }

  static String describeMemoryPressure(HostTelemetry host) {
    return describePressure("memory", host.getMemoryPressure(), host.getHostMemoryPressure());
  }

  private static String describePressure(
      String resource, double cgroupPressure, double hostPressure) {
    if (cgroupPressure >= PRESSURE_NOTABLE) {
      return " (it waits for %s %s of the time)".formatted(resource, formatPercent(cgroupPressure));
    }
    return hostPressure >= PRESSURE_NOTABLE
        ? " (the %s pressure of its host is %s)".formatted(resource, formatPercent(hostPressure))
        : "";
  }
}
