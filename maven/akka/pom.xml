<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../parent</relativePath>
  </parent>
  <artifactId>earshot-akka</artifactId>
  <packaging>pom</packaging>
  <name>Earshot in an Akka application</name>
  <description>The runtime with only the libraries that members and groups need in an application's actor system.</description>

  <!-- Maven takes the nearest version of an artifact, with the exclusions of its path. Akka Cluster, Jackson and SLF4J
       are not named here, so that an application's own Sharding, serializer and logger are nearer, in any order. -->
  <dependencies>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId>
      <exclusions>
        <exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.lmdbjava</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- brings the SLF4J that Akka asks for -->
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.13</artifactId></dependency>
  </dependencies>
</project>
