package io.coxswain.server.base.config;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/// The version of this build.
public final class Version {

  private Version() {}

  /// Coxswain's version, as recorded by the build.
  public static String current() {
    Properties properties = new Properties();
    try (InputStream in = requireNonNull(Version.class.getResourceAsStream("version.properties"))) {
      properties.load(in);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return requireNonNull(properties.getProperty("coxswain"));
  }

  /// The output of `--version`. The etcd line comes first, because tools parse it.
  ///
  /// @param etcdApi the etcd version whose API the store implements
  public static String formatVersionOutput(String etcdApi) {
    return "etcd Version: %s%nCoxswain Store Version: %s%n".formatted(etcdApi, current());
  }
}
