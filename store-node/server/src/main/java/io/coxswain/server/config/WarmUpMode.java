package io.coxswain.server.config;

/// The value of `--warm-up`.
public enum WarmUpMode {
  IDLE,
  OFF,
  TRAINING
}
