<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern></encoder>
  </appender>
  <!-- Kafka Streams logs each late record. -->
  <logger name="org.apache.kafka.streams" level="ERROR"/>
  <logger name="io.splashdam.streams.engine" level="${engine.log.level:-WARN}"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
