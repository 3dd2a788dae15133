<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-benchmarks</artifactId>
  <name>Earshot benchmarks</name>
  <description>What a round and a decision cost, beside the floors that Akka, bare machines and a general simulator set.</description>

  <properties>
    <publish.phase>none</publish.phase>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-replicated-log</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.13</artifactId></dependency>
    <dependency><groupId>ca.umontreal.iro.simul</groupId><artifactId>ssj</artifactId></dependency>
    <!-- the version that Micrometer uses -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessors>
            <annotationProcessor>org.openjdk.jmh.generators.BenchmarkProcessor</annotationProcessor>
          </annotationProcessors>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <!-- one line with the class path, for benchmarks/run -->
            <goals><goal>build-classpath</goal></goals>
            <phase>package</phase>
            <configuration>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>peers/src/main/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
