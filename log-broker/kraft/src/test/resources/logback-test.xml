<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka" level="ERROR"/>
  <logger name="io.splashdam.shaded" level="ERROR"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
