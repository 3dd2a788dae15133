<!-- brings earshot-specs, the runtime, and Akka Typed, Cluster and Streams -->
<dependency>
  <groupId>dev.earshot</groupId>
  <artifactId>earshot-akka</artifactId>
  <type>pom</type>
</dependency>
<dependency>
  <groupId>ch.qos.logback</groupId>
  <artifactId>logback-classic</artifactId>
  <version>1.6.10</version>
  <scope>runtime</scope>
</dependency>
