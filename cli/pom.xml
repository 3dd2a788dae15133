<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-cli</artifactId>
  <name>Earshot command line</name>
  <description>The command earshot.</description>

  <properties>
    <test.compiler>${test.compiler.proofs}</test.compiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId></dependency>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId>
      <!-- Databind is named below, and a pom does not belong in lib -->
      <exclusions><exclusion><groupId>dev.earshot</groupId><artifactId>earshot-databind</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-experiments</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-replicated-log</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-redis</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- the module of Z3's loader requires it -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_2.13</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version><scope>test</scope>
      <!-- AssertJ brings its own version -->
      <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <!-- the launcher script starts this jar by name; its manifest names what is in lib/ -->
    <finalName>earshot-cli</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>**/project/version</exclude></excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <includes><include>**/project/version</include></includes>
        <filtering>true</filtering>
      </resource>
      <!-- the algorithm of a new project -->
      <resource>
        <directory>../docs/examples</directory>
        <includes><include>tutorial/TwoThirdsVote.java</include></includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <!-- before the jar is made, so that where there is a jar its libraries are complete -->
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>dev.earshot.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Automatic-Module-Name>dev.earshot.cli</Automatic-Module-Name>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- no Java API here, and no module -->
          <legacyMode>true</legacyMode>
          <excludePackageNames>dev.earshot.cli.*</excludePackageNames>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
