package io.coxswain.operator.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestMemoryRuleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1572864  | {limits: {memory: 256Mi}}   |
          6291456  | {}                          |
          6291457  | {}                          | 769Mi
          10485760 | {limits: {memory: 384Mi}}   | 1280Mi
          10485760 | {requests: {memory: 2Gi}}   |
          """)
  void largeRequestsNeedMemory(int bytes, String resources, @Nullable String needed) {
    StoreClusterSpec spec =
        Serialization.unmarshal(
            "storage: {size: 1Gi}\nstore: {maxRequestBytes: %d}\npod: {resources: %s}"
                .formatted(bytes, resources),
            StoreClusterSpec.class);
    if (needed == null) {
      assertThat(SpecRules.violations(spec)).isEmpty();
    } else {
      assertThat(SpecRules.violations(spec))
          .singleElement()
          .asString()
          .contains("at least " + needed);
    }
  }
}
