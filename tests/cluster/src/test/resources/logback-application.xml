<!-- The log of the applications that the tests of clusters start. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka" level="WARN"/>
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <root level="INFO"><appender-ref ref="STDERR"/></root>
</configuration>
