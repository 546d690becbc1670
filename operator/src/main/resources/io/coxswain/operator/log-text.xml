<included>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Admission webhooks answer in several lines. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC} %-5level %logger{0} %replace(%X{resource.namespace}/%X{resource.name}: ){'^/: $', ''}%replace(%replace(%msg %kvp){'\s+', ' '}){' $', ''}%n%ex</pattern>
    </encoder>
  </appender>
</included>
