<!-- brings Akka Typed, Cluster and Streams -->
<dependency>
  <groupId>dev.earshot</groupId>
  <artifactId>earshot-rounds-runtime</artifactId>
</dependency>
<dependency>
  <groupId>ch.qos.logback</groupId>
  <artifactId>logback-classic</artifactId>
  <version>1.6.6</version>
  <scope>runtime</scope>
</dependency>
