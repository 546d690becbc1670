package io.coxswain.server.base.tls;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// Checks of a single certificate that Go (and so etcd) performs but the JDK does not.
final class CertificateRules {
  private static final Pattern SIGNATURES =
      Pattern.compile("SHA(256|384|512)with(RSA|ECDSA)|Ed25519");
  private static final String PSS = "RSASSA-PSS";
  private static final Map<String, Integer> PSS_SALT_BYTES =
      Map.of("SHA-256", 32, "SHA-384", 48, "SHA-512", 64);

  /// The extensions that may be critical: both key usages, alternative names, CRL distribution
  /// points, and those for constraints and policies.
  private static final Pattern CRITICAL_EXTENSIONS =
      Pattern.compile("2\\.5\\.29\\.(15|17|19|30|31|32|33|36|37|54)");

  private CertificateRules() {}

  /// Rejects a negative serial number, a key type that Go lacks, and unknown critical extensions.
  static void requireSupportedContent(X509Certificate certificate) throws CertificateException {
    if (certificate.getSerialNumber().signum() < 0) {
      throw error(certificate, "has a negative serial number");
    }
    if (KeyType.of(certificate).isEmpty()) {
      throw error(certificate, "has an unsupported type of key");
    }
    for (String oid :
        Objects.requireNonNullElse(certificate.getCriticalExtensionOIDs(), Set.<String>of())) {
      if (!CRITICAL_EXTENSIONS.matcher(oid).matches()) {
        throw error(certificate, "has the unknown critical extension " + oid);
      }
    }
  }

  /// Rejects signature algorithms such as SHA-1, SHA-224 and DSA.
  static void requireSupportedSignature(X509Certificate certificate)
      throws GeneralSecurityException, IOException {
    String algorithm = certificate.getSigAlgName();
    if (!SIGNATURES.matcher(algorithm).matches()
        && !(algorithm.equals(PSS) && hasStandardPssParameters(certificate))) {
      throw error(certificate, "has an unsupported signature, " + algorithm);
    }
  }

  private static boolean hasStandardPssParameters(X509Certificate certificate)
      throws GeneralSecurityException, IOException {
    AlgorithmParameters parameters = AlgorithmParameters.getInstance(PSS);
    parameters.init(certificate.getSigAlgParams());
    PSSParameterSpec pss = parameters.getParameterSpec(PSSParameterSpec.class);
    return pss.getSaltLength() == PSS_SALT_BYTES.getOrDefault(pss.getDigestAlgorithm(), -1)
        && pss.getMGFParameters() instanceof MGF1ParameterSpec mask
        && mask.getDigestAlgorithm().equals(pss.getDigestAlgorithm());
  }

  private static CertificateException error(X509Certificate certificate, String problem) {
    return new CertificateException(
        "\"%s\" %s".formatted(certificate.getSubjectX500Principal().getName(), problem));
  }
}
