package io.coxswain.server.base.tls;

import java.util.Locale;

/// Selects the client or the peer TLS flags.
public enum TlsSide {
  CLIENTS("--", "--client-crl-file", "--client-cert-allowed-hostname"),
  PEERS("--peer-", "--peer-crl-file", "--peer-cert-allowed-hostname");

  private final String prefix;
  private final String crlFlag;
  private final String allowedNamesFlag;

  TlsSide(String prefix, String crlFlag, String allowedNamesFlag) {
    this.prefix = prefix;
    this.crlFlag = crlFlag;
    this.allowedNamesFlag = allowedNamesFlag;
  }

  /// @param name the flag's name without its prefix, such as `cert-file`
  String flag(String name) {
    return prefix + name;
  }

  String caFlag() {
    return flag("trusted-ca-file");
  }

  String crlFlag() {
    return crlFlag;
  }

  String allowedCommonNamesFlag() {
    return this == PEERS ? "--peer-cert-allowed-cn" : "--client-cert-allowed-cn";
  }

  String allowedNamesFlag() {
    return allowedNamesFlag;
  }

  /// Returns the name of this side as it appears in logs and metric labels.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
