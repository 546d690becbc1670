package io.coxswain.server.config;

import java.util.List;
import java.util.Optional;

/// TLS of one side of a member: of its clients, or of its peers. Files are read again while the member runs.
///
/// @param own certificate and key that this member shows; empty: this side has no TLS
/// @param selfSigned makes what `own` names if it isn't there
/// @param calling those it shows where it calls others, if not `own`
/// @param trustedCaFile certificates of the CAs that callers are checked against; empty = the system's
/// @param demandsCertificate whether a caller needs a certificate
/// @param allowedNames host names of which a caller's certificate must have one; empty = any
/// @param allowedCommonNames common names of which it must have one; empty = any
/// @param crlFile serial numbers in it are refused; empty = none
public record TlsSettings(
    Optional<KeyPair> own,
    Optional<SelfSigned> selfSigned,
    Optional<KeyPair> calling,
    String trustedCaFile,
    boolean demandsCertificate,
    List<String> allowedNames,
    List<String> allowedCommonNames,
    String crlFile,
    Protocols protocols) {
  public TlsSettings {
    allowedNames = List.copyOf(allowedNames);
    allowedCommonNames = List.copyOf(allowedCommonNames);
  }

  /// Files in PEM.
  public record KeyPair(String certFile, String keyFile) {}

  /// A certificate that a member issues to itself (`--auto-tls`). Nobody can check it, so it only encrypts.
  ///
  /// @param hosts that it is for
  public record SelfSigned(List<String> hosts, int validYears) {
    public SelfSigned {
      hosts = List.copyOf(hosts);
    }
  }

  /// Versions as the JDK names them, and cipher suites by their IANA names; none = the usual ones.
  ///
  /// @param omittedSuites named in `--cipher-suites`, but not supported
  public record Protocols(
      List<String> versions, List<String> cipherSuites, List<String> omittedSuites) {
    public Protocols {
      versions = List.copyOf(versions);
      cipherSuites = List.copyOf(cipherSuites);
      omittedSuites = List.copyOf(omittedSuites);
    }
  }
}
