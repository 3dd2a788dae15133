<?xml version="1.0" encoding="UTF-8"?>
<!-- Resolves the class path of the script earshot. It is no module of the project. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.earshot.project</groupId>
  <artifactId>launcher</artifactId>
  <version>@version@</version>

  <repositories>
    <repository>
      <id>earshot</id>
      <url>file:///${project.basedir}/repository</url>
    </repository>
  </repositories>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.earshot</groupId>
        <artifactId>earshot-parent</artifactId>
        <version>@version@</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>dev.earshot</groupId>
      <artifactId>earshot-cli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <configuration>
          <outputFile>${project.build.directory}/classpath</outputFile>
          <outputEncoding>UTF-8</outputEncoding>
          <!-- for earshot.cmd -->
          <outputDirectory>${project.build.directory}/lib-@version@</outputDirectory>
          <overWriteReleases>true</overWriteReleases>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
