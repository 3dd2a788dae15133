<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- Akka warns of every JVM that is not up yet, or has been killed -->
  <logger name="akka" level="ERROR"/>
  <root level="WARN"><appender-ref ref="ERR"/></root>
</configuration>
