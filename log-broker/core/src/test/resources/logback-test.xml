<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- GroupSimulation sends malformed subscriptions on purpose. -->
  <logger name="org.apache.kafka.coordinator.group.classic.ClassicGroup" level="error"/>
  <root level="warn"><appender-ref ref="console"/></root>
</configuration>
