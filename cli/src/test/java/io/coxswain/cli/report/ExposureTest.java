package io.coxswain.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreCluster;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExposureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {clientService: {type: LoadBalancer}}          | true
          {clientService: {type: NodePort}}              | true
          {clientService: {type: LoadBalancer}, tls: {}} | false
          {clientService: {}}                            | false
          {}                                             | false
          """)
  void anExternalServiceWithoutTlsIsAProblem(String spec, boolean reported) {
    StoreCluster cluster =
        new KubernetesSerialization()
            .unmarshal(
                "apiVersion: coxswain.dev/v1alpha1\n"
                    + "kind: StoreCluster\n"
                    + "metadata: {name: config}\n"
                    + "spec: "
                    + spec,
                StoreCluster.class);
    Facts facts =
        new Facts("config", Instant.EPOCH, List.of(), Optional.of(cluster), List.of(), Map.of());
    assertThat(
            Problems.of(facts, List.of(), null).stream()
                .anyMatch(problem -> problem.reason().equals("ExposedWithoutTls")))
        .isEqualTo(reported);
  }
}
