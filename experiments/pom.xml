<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-experiments</artifactId>
  <name>Earshot experiments</name>
  <description>Measures algorithms over many runs: grids of settings, statistics and reports, for the command line.</description>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-inference</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- no Java API here; the top package stays, since Maven Central asks for a Javadoc jar -->
          <excludePackageNames>dev.earshot.experiments.*</excludePackageNames>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
