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
  @library@
  @catalogue@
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
