<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../parent</relativePath>
  </parent>
  <artifactId>earshot-maven-plugin</artifactId>
  <packaging>maven-plugin</packaging>
  <name>Earshot Maven plugin</name>
  <description>Verifies the protocols of a project in its build.</description>

  <dependencies>
    <!-- Only what "earshot verify" loads, which DependenciesTest tries. Of these three it needs no library. -->
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-cli</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-experiments</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId>
      <exclusions><exclusion><groupId>dev.earshot</groupId><artifactId>earshot-databind</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.maven</groupId><artifactId>maven-plugin-api</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.apache.maven</groupId><artifactId>maven-core</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.maven.plugin-tools</groupId><artifactId>maven-plugin-annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>dev.earshot.maven</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- the manifest of the command line's jar would bring in all of cli/target/lib, which users' builds lack -->
          <classpathDependencyExcludes><exclude>dev.earshot:earshot-cli</exclude></classpathDependencyExcludes>
          <additionalClasspathElements><element>${project.basedir}/../../cli/target/classes</element></additionalClasspathElements>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-plugin-plugin</artifactId>
        <configuration>
          <goalPrefix>earshot</goalPrefix>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- no Java API here, and no module -->
          <legacyMode>true</legacyMode>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
