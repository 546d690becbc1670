<included>
  <!-- The keys of the store's log, and for the StoreCluster the labels of its metrics. -->
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="net.logstash.logback.encoder.LoggingEventCompositeJsonEncoder">
      <jsonGeneratorDecorator class="net.logstash.logback.mask.MaskingJsonGeneratorDecorator">
        <valueMasker class="io.coxswain.operator.log.BoundedValues"/>
      </jsonGeneratorDecorator>
      <providers>
        <pattern>
          <omitEmptyFields>true</omitEmptyFields>
          <pattern>
            {
              "level": "%lowerCaseLevel",
              "ts": "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC}",
              "logger": "%logger{0}",
              "msg": "%msg",
              "namespace": "%X{resource.namespace}",
              "storecluster": "%X{resource.name}"
            }
          </pattern>
        </pattern>
        <keyValuePairs/>
        <stackTrace>
          <fieldName>error</fieldName>
        </stackTrace>
      </providers>
    </encoder>
  </appender>
</included>
