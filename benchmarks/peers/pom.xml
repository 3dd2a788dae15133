<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No module of Earshot, and without its parent: the peers keep the versions of their own libraries.
       benchmarks/run takes the class path from here, and compiles src against it and the driver. -->
  <groupId>dev.earshot</groupId>
  <artifactId>earshot-benchmark-peers</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <name>Earshot benchmark peers</name>
  <description>The libraries that the replicated log is measured beside.</description>

  <dependencies>
    <dependency>
      <groupId>io.microraft</groupId><artifactId>microraft</artifactId><version>0.7</version>
      <!-- a plugin of its build, which its pom lists as a dependency -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>checksum-maven-plugin</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>1.1.4.Final</version></dependency>
    <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>1.3.15</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
    <!-- for the driver -->
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <configuration>
          <outputFile>${project.basedir}/../target/peers/classpath</outputFile>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
