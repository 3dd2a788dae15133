<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>seats</artifactId>
  <version>0.1.0-SNAPSHOT</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <earshot.version>0.10.0</earshot.version>
    <!-- For tests: Z3 is native code, and proofs take less CPU without the optimising compiler. JaCoCo adds to this. -->
    <argLine>--enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1</argLine>
  </properties>

  <!-- Earshot's artifacts are in the project. A mirror of * in settings.xml must exclude them: *,!earshot -->
  <repositories>
    <repository>
      <id>earshot</id>
      <url>file:///${maven.multiModuleProjectDirectory}/.earshot/repository</url>
    </repository>
  </repositories>
  <pluginRepositories>
    <pluginRepository>
      <id>earshot</id>
      <url>file:///${maven.multiModuleProjectDirectory}/.earshot/repository</url>
    </pluginRepository>
  </pluginRepositories>

  <dependencyManagement>
    <dependencies>
      <!-- the versions of Earshot's modules and of JUnit -->
      <dependency>
        <groupId>dev.earshot</groupId>
        <artifactId>earshot</artifactId>
        <version>${earshot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- brings earshot-specs, the runtime, and Akka Typed, Cluster and Streams -->
    <dependency>
      <groupId>dev.earshot</groupId>
      <artifactId>earshot-akka</artifactId>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>1.6.10</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.earshot</groupId>
      <artifactId>earshot-verifier</artifactId>
      <scope>test</scope>
      <!-- leaves the version of Jackson to your own libraries -->
      <exclusions>
        <exclusion><groupId>dev.earshot</groupId><artifactId>earshot-databind</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <systemPropertyVariables>
            <!-- the cache of ./earshot and of the plugin; -Dearshot.cache= proves everything again -->
            <earshot.cache>user</earshot.cache>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <!-- for mvn compile earshot:verify, which writes target/earshot/earshot.html -->
      <plugin>
        <groupId>dev.earshot</groupId>
        <artifactId>earshot-maven-plugin</artifactId>
        <version>${earshot.version}</version>
      </plugin>
    </plugins>
  </build>
</project>
