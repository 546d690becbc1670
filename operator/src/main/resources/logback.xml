<configuration>
  <conversionRule conversionWord="lowerCaseLevel" class="io.coxswain.operator.log.LowerCaseLevel"/>
  <turboFilter class="io.coxswain.operator.log.OutsideFailures"/>
  <!-- The appender "stdout" writes text or JSON. JOSDK puts the StoreCluster of a pass into the MDC. -->
  <include resource="io/coxswain/operator/log-${COXSWAIN_LOG_FORMAT:-text}.xml"/>
  <!-- The framework tells of every retry and event; its warnings are enough. -->
  <logger name="io.javaoperatorsdk" level="WARN"/>
  <logger name="io.fabric8" level="WARN"/>
  <!-- It warns at each start that our own resources are v1alpha1. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <logger name="io.grpc" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
