<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-protocols</artifactId>
  <name>Earshot protocols</name>
  <description>Algorithms of the Heard-Of model, each with its specification.</description>

  <properties>
    <test.compiler>${test.compiler.proofs}</test.compiler>
    <!-- with the tag catalogue, the proofs take longest; begun late, they leave the other JVM idle -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- the faulty variants and the golden proofs, for runtime-tests -->
            <goals><goal>test-jar</goal></goals>
            <!-- Maven resolves this jar for other modules even with maven.test.skip, so it is made then too, if empty -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
