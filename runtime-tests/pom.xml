<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-runtime-tests</artifactId>
  <name>Earshot runtime tests</name>
  <description>Tests that run the catalogue on the runtime. They are apart from its proofs, so that a change to the runtime voids no heavy pass of a proof.</description>

  <properties>
    <test.compiler>${test.compiler.proofs}</test.compiler>
    <publish.phase>none</publish.phase>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-experiments</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_2.13</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
