package io.coxswain.server.base.config;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Cipher suites that `--cipher-suites` may name.
final class CipherSuites {
  static final List<String> TLS_13 =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  static final Set<String> SUPPORTED =
      Stream.concat(
              TLS_13.stream(),
              Stream.of("ECDSA", "RSA")
                  .flatMap(key ->
                      Stream.of(
                              "AES_128_GCM_SHA256",
                              "AES_256_GCM_SHA384",
                              "CHACHA20_POLY1305_SHA256",
                              "AES_128_CBC_SHA256",
                              "AES_128_CBC_SHA",
                              "AES_256_CBC_SHA")
                          .map(cipher -> "TLS_ECDHE_" + key + "_WITH_" + cipher)))
          .collect(Collectors.toUnmodifiableSet());

  /// Suites that are accepted in the flag but not enabled. Go supports them and some etcd hardening
  /// guides list them, but the JDK disables RSA key exchange, RC4 and 3DES.
  static final Set<String> OMITTED =
      Set.of(
          "TLS_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_RSA_WITH_AES_128_CBC_SHA256",
          "TLS_RSA_WITH_AES_128_CBC_SHA",
          "TLS_RSA_WITH_AES_256_CBC_SHA",
          "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
          "TLS_RSA_WITH_RC4_128_SHA",
          "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
          "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
          "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA");

  private CipherSuites() {}
}
