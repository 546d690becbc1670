package io.coxswain.operator.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A value that the API server has not checked is dropped, and its problem gives an example.
class PatternRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store: {compaction: {retention: %s}}                     | 1h30m           | 1d
          store: {corruptionCheckInterval: %s}                     | 168h            | 7d
          store: {watchProgressNotifyInterval: %s}                 | 500ms           | 5ms
          tls: {authorityTrustDelay: %s}                           | 168h            | 1w
          update: {featureLevelSoak: %s}                           | Never           | never
          update: {windows: [Sun 03:00-04:00, %s]}                 | Sat 01:00-05:00 | at night
          backup: {storage: {claimName: b}, retention: {age: %s}}  | 14d             | 1month
          """)
  void aBadTimeIsDroppedWithAnExample(String field, String good, String bad) {
    assertDroppedWithAnExample(field, good, bad);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tls: {hosts: [a.test, "%s"]} | *.example.com | 2001:db8::1
          tls: {hosts: ["%s"]} | 192.0.2.1 | 192.0.2.256
          clientService: {advertisedAddresses: ["%s"]} | config.example.com:2379 | a.test:65536
          standby: {credentialsSecretName: c, remoteEndpoints: ["%s"]} | https://config.east.example.com:2379 | http://east:2379
          site: {name: west, peerURL: "%s"} | https://{member}.west.example.com:2380 | https://{member}.test
          site: {name: west, peerURL: "https://a:1{ordinal}", join: {endpoints: ["%s"]}} | https://config-0.east.example.com:2380 | east:2380
          """)
  void aBadAddressIsDroppedWithAnExample(String field, String good, String bad) {
    assertDroppedWithAnExample(field.startsWith("tls") ? field : "tls: {}\n" + field, good, bad);
  }

  private static void assertDroppedWithAnExample(String field, String good, String bad) {
    StoreClusterReader.Reading accepted = read(field.formatted(good));
    assertThat(accepted.problems()).isEmpty();
    assertThat(accepted.spec().toString()).contains(good);

    StoreClusterReader.Reading refused = read(field.formatted(bad));
    assertThat(refused.problems())
        .singleElement()
        .asString()
        .contains(bad, "such as", good)
        .doesNotContain("^");
    assertThat(refused.spec().toString()).doesNotContain(bad);
  }

  private static StoreClusterReader.Reading read(String fields) {
    return StoreClusterReader.parseSpec(
        Serialization.unmarshal("storage: {size: 1Gi}\n" + fields, JsonNode.class));
  }
}
