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
  </dependency>
  <dependency>
    <groupId>org.junit.jupiter</groupId>
    <artifactId>junit-jupiter</artifactId>
    <scope>test</scope>
  </dependency>
</dependencies>
