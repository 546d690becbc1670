package io.coxswain.operator.assess.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.view.NodeView;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node with the labels `zone: a` and `cores: 8`, named `n1`.
class NodeRulesTest {
  private static final NodeView NODE =
      new NodeView("n1", Map.of("zone", "a", "cores", "8"), false, false, true);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{matchExpressions: [{key: zone, operator: In, values: [a, b]}]}] | true
          [{matchExpressions: [{key: zone, operator: In, values: [b]}]}] | false
          [{matchExpressions: [{key: zone, operator: NotIn, values: [a]}]}] | false
          [{matchExpressions: [{key: none, operator: NotIn, values: [a]}]}] | true
          [{matchExpressions: [{key: zone, operator: Exists}]}] | true
          [{matchExpressions: [{key: zone, operator: DoesNotExist}]}] | false
          [{matchExpressions: [{key: cores, operator: Gt, values: ['4']}]}] | true
          [{matchExpressions: [{key: cores, operator: Lt, values: ['8']}]}] | false
          [{matchExpressions: [{key: zone, operator: Gt, values: ['4']}]}] | false
          [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}] | true
          [{matchFields: [{key: metadata.name, operator: In, values: [n2]}]}] | false
          [{matchExpressions: [{key: zone, operator: Exists}, {key: none, operator: Exists}]}] | false
          [{matchExpressions: [{key: none, operator: Exists}]}, {matchExpressions: [{key: zone, operator: Exists}]}] | true
          [{}] | false
          """)
  void theyAreReadAsTheSchedulerReadsThem(String terms, boolean admitted) {
    NodeSelector selector =
        Serialization.unmarshal("nodeSelectorTerms: " + terms, NodeSelector.class);
    assertThat(NodeRules.matches(selector, NODE)).isEqualTo(admitted);
  }
}
