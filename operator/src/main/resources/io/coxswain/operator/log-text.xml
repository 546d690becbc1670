<included>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Admission webhooks answer in several lines, and names in the store can hold control characters. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC} %-5level %logger{0} %replace(%X{resource.namespace}/%X{resource.name}: ){'^/: $', ''}%replace(%replace(%.-16384msg %.-16384kvp){'[\s\p{C}\p{Z}]+', ' '}){' $', ''}%n%ex</pattern>
    </encoder>
  </appender>
</included>
