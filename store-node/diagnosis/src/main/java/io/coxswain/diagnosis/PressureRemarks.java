package io.coxswain.diagnosis;

import static io.coxswain.diagnosis.Symptom.percent;

import io.coxswain.api.telemetry.HostTelemetry;

/// Remarks on a host's I/O and memory pressure, to append to a finding's evidence. They are empty if the pressure is low.
final class PressureRemarks {
  private static final double PRESSURE_NOTABLE = 0.1;

  private PressureRemarks() {}

  static String io(HostTelemetry host) {
    return pressure("I/O", host.getIoPressure(), host.getHostIoPressure());
  }

  static String memory(HostTelemetry host) {
    return pressure("memory", host.getMemoryPressure(), host.getHostMemoryPressure());
  }

  private static String pressure(String resource, double ofGroup, double ofHost) {
    if (ofGroup >= PRESSURE_NOTABLE) {
      return " (it waits for %s %s of the time)".formatted(resource, percent(ofGroup));
    }
    return ofHost >= PRESSURE_NOTABLE
        ? " (the %s pressure of its host is %s)".formatted(resource, percent(ofHost))
        : "";
  }
}
