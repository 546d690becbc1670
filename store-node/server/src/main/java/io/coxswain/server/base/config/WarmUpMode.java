package io.coxswain.server.base.config;

/// The value of `--warm-up`.
public enum WarmUpMode {
  IDLE,
  OFF,
  TRAINING
}
