<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern></encoder>
  </appender>
  <!-- Kafka's clients log each retry while the tests of clusters kill brokers. -->
  <logger name="org.apache.kafka.clients" level="${clients.log.level:-ERROR}"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
