<?xml version="1.0" encoding="UTF-8"?>
<!-- Only names the tools of .ci/lint/run. Error Prone 2.42.0 is the newest that runs on JDK 17. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.earshot</groupId>
  <artifactId>earshot-lint</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>2.42.0</version></dependency>
    <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>0.14.3</version></dependency>
  </dependencies>
</project>
