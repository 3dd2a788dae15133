<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-rounds-runtime</artifactId>
  <name>Earshot rounds-runtime</name>
  <description>Makes algorithms run: rounds closed by quorum, timeout or catch-up, on Akka.</description>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.13</artifactId></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId></dependency>
    <!-- these three are named so that users get the tested versions, not the older ones that Akka asks for -->
    <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exporter-httpserver</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-statistics-distribution</artifactId></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_2.13</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- MVStore defines a stored format, so an application must not choose its version: see ADR 0036. It is relocated
           before the compilation, so that the tests and the other modules use the classes that the jar has. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>mvstore</id>
            <phase>generate-sources</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes><include>com.h2database:h2-mvstore</include></includes>
                <!-- this module's own jar, which does not exist yet -->
                <excludes><exclude>dev.earshot:*</exclude></excludes>
              </artifactSet>
              <extraArtifacts><extraArtifact>com.h2database:h2-mvstore:2.5.252</extraArtifact></extraArtifacts>
              <relocations>
                <relocation><pattern>org.h2</pattern><shadedPattern>dev.earshot.shaded.h2</shadedPattern></relocation>
              </relocations>
              <outputFile>${project.build.directory}/shaded/mvstore.jar</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>mvstore</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <unzip src="${project.build.directory}/shaded/mvstore.jar" dest="${project.build.outputDirectory}">
                  <patternset includes="dev/**/*.class"/>
                </unzip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- for the JVMs of OtherProvidersTest; on the class path, they would compete with Logback in all tests -->
            <id>slf4j-providers</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/log4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/log4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>${log4j.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/log4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-jpl</artifactId><version>${log4j-jpl.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/log4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>com.lmax</groupId><artifactId>disruptor</artifactId><version>${disruptor.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/log4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version>
                  <outputDirectory>${project.build.directory}/slf4j-providers/simple</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
