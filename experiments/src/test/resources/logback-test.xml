<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- the supervisor logs the failures that tests cause on purpose -->
  <logger name="akka.actor.typed.Behavior$" level="OFF"/>
  <root level="WARN"><appender-ref ref="ERR"/></root>
</configuration>
