<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-replicated-log</artifactId>
  <name>Earshot replicated-log</name>
  <description>A replicated log in which each slot is an instance of a proved consensus protocol.</description>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId></dependency>
    <!-- named again, since earshot-akka beside the log would exclude them from the runtime -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exporter-httpserver</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <!-- only for log.service, which the command line runs -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-redis</artifactId><optional>true</optional></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
