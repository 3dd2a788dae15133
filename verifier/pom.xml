<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../maven/parent</relativePath>
  </parent>
  <artifactId>earshot-verifier</artifactId>
  <name>Earshot verifier</name>
  <description>Makes claims certain: reads algorithms from bytecode, proves their claims for every n, refutes and explores for small n.</description>

  <properties>
    <test.compiler>${test.compiler.proofs}</test.compiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-tree</artifactId></dependency>
    <dependency><groupId>tools.aqua</groupId><artifactId>z3-turnkey</artifactId></dependency>
    <dependency><groupId>tools.aqua</groupId><artifactId>turnkey-support</artifactId></dependency>
    <!-- Jackson comes with specs and this pom: named here, it would override the version of an application -->
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-databind</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <!-- for users' tests, who bring it along -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.eclipse.jdt</groupId><artifactId>ecj</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.contrastsecurity</groupId><artifactId>java-sarif</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- linking each concatenation at its first use costs a verification more than it saves -->
              <compilerArgs combine.children="append"><arg>-XDstringConcat=inline</arg></compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- the reference explorer, for the tests of the protocols and for benchmarks -->
            <goals><goal>test-jar</goal></goals>
            <!-- Maven resolves this jar for other modules even with maven.test.skip, so it is made then too, if empty -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
