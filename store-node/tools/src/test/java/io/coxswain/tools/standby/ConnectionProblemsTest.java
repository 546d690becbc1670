package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.error.WireError;
import io.coxswain.certificates.Issuer;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class ConnectionProblemsTest {
  private static final Instant EXPIRY = Instant.parse("2020-03-01T00:00:00Z");

  private final ClientCredentials credentials =
      ClientCredentials.of(
          "/east",
          Map.of("tls.crt", Issuer.createCa("CN=client", Instant.EPOCH, EXPIRY).certificatePem()));

  @Test
  void anErrorNamesTheUrlAndTheFile() {
    Status unavailable = Status.UNAVAILABLE;
    assertThat(explain(unavailable.withCause(new ConnectException("error(-111)"))))
        .startsWith("the primary at https://east:2379: cannot connect");
    assertThat(explain(unavailable.withCause(new SSLException(new CertificateException("PKIX")))))
        .endsWith("ca.crt in /east");
    assertThat(explain(unavailable.withCause(new SSLException("certificate_expired"))))
        .contains("tls.crt in /east is not valid after 2020-03-01");
    assertThat(explain(WireError.AUTH_FAILED.status())).contains("/east", "previous-password");
    assertThat(explain(WireError.PERMISSION_DENIED.status())).contains("/east", "root");
    assertThat(explain(Status.DEADLINE_EXCEEDED)).endsWith("2379: the request timed out");
  }

  @Test
  void theWarningStartsThirtyDaysBeforeTheExpiry() {
    assertThat(
            ConnectionProblems.certificateWarning(credentials, EXPIRY.minus(Duration.ofDays(31))))
        .isEmpty();
    assertThat(
            ConnectionProblems.certificateWarning(credentials, EXPIRY.minus(Duration.ofDays(29))))
        .isPresent();
  }

  private String explain(Status status) {
    Endpoints endpoints =
        new Endpoints(List.of(URI.create("https://east:2379")), credentials, null);
    return Failures.describe(
        ConnectionProblems.explain(
            "the primary", endpoints, new IOException(status.asRuntimeException())));
  }
}
