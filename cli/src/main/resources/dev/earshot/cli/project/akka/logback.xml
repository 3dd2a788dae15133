<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %msg%n</pattern></encoder>
  </appender>
  <logger name="akka.actor.typed.ActorSystem" level="INFO"/>
  <logger name="dev.earshot" level="INFO"/>
  <!-- these report each refused connection while a node starts, and each stream that ends while it stops -->
  <logger name="akka.stream.Materializer" level="ERROR"/>
  <logger name="akka.stream.scaladsl.RestartWithBackoffSource" level="ERROR"/>
  <root level="WARN"><appender-ref ref="ERR"/></root>
</configuration>
