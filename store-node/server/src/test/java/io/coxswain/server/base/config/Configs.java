package io.coxswain.server.base.config;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Configurations as a member gets them.
final class Configs {
  static final Machine NO_FILES =
      path -> {
        throw new IOException("there is no file " + path);
      };

  private Configs() {}

  static NodeConfig flags(String... arguments) {
    return NodeConfig.read(List.of(arguments), Map.of(), NO_FILES);
  }

  static NodeConfig file(String yaml) {
    return NodeConfig.read(List.of("--config-file=c.yml"), Map.of(), _ -> yaml);
  }
}
