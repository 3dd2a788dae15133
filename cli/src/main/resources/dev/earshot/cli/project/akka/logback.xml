<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %msg%n</pattern></encoder>
  </appender>
  <logger name="akka.actor.typed.ActorSystem" level="INFO"/>
  <logger name="akka.cluster.Cluster" level="INFO"/>
  <logger name="dev.earshot" level="INFO"/>
  <!-- it reports each refused connection while a node starts -->
  <logger name="akka.stream.Materializer" level="ERROR"/>
  <root level="WARN"><appender-ref ref="ERR"/></root>
</configuration>
