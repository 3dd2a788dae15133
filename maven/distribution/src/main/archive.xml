<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>

  <files>
    <file><source>../../earshot</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><lineEnding>unix</lineEnding></file>
    <file><source>src/main/bin/earshot.cmd</source><outputDirectory>bin</outputDirectory><lineEnding>dos</lineEnding></file>
    <file><source>../../cli/src/main/resources/dev/earshot/cli/launcher/options.cmd</source><outputDirectory>lib/earshot/launcher</outputDirectory><lineEnding>dos</lineEnding></file>
    <file><source>../../cli/target/earshot-cli.jar</source><outputDirectory>lib/earshot</outputDirectory></file>
    <file><source>../../LICENSE</source><outputDirectory>lib/earshot/licenses</outputDirectory></file>
    <file><source>../../NOTICE</source><outputDirectory>lib/earshot/licenses</outputDirectory></file>
    <file><source>target/completion</source><outputDirectory>share/bash-completion/completions</outputDirectory><destName>earshot</destName><lineEnding>unix</lineEnding></file>
  </files>

  <fileSets>
    <fileSet>
      <directory>../../cli/src/main/resources/dev/earshot/cli/launcher</directory>
      <outputDirectory>lib/earshot/launcher</outputDirectory>
      <excludes><exclude>build.sh</exclude><exclude>options.cmd</exclude></excludes>
      <lineEnding>unix</lineEnding>
    </fileSet>
    <fileSet><directory>src/main/licenses</directory><outputDirectory>lib/earshot/licenses</outputDirectory></fileSet>
    <fileSet><directory>../../target/repository</directory><outputDirectory>lib/earshot/repository</outputDirectory></fileSet>
    <!-- only the profile release builds it -->
    <fileSet><directory>target/manual</directory><outputDirectory>share/doc/earshot/html</outputDirectory></fileSet>
    <fileSet>
      <directory>../..</directory>
      <outputDirectory>share/doc/earshot</outputDirectory>
      <includes>
        <include>*.md</include>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>benchmarks/*.md</include>
        <include>cli/src/test/resources/releases/README.md</include>
        <include>corpus/README.md</include>
        <include>corpus/answers.tsv</include>
        <include>corpus/termination/unclaimed/answers.md</include>
        <include>docs/**</include>
        <!-- the sources that the pages link to -->
        <include>benchmarks/healing.sh</include>
        <include>protocols/src/main/java/dev/**</include>
        <include>protocols/src/test/java/**/Broken*.java</include>
        <include>specs/src/main/java/dev/earshot/specs/Consensus.java</include>
        <include>replicated-log/src/main/java/dev/earshot/log/protocol/SlotPaxos.java</include>
        <include>verifier/src/main/java/dev/earshot/verifier/pipeline/VerificationPipeline.java</include>
        <include>verifier/src/main/java/dev/earshot/verifier/pipeline/verdicts/ProofGate.java</include>
        <include>verifier/src/main/java/dev/earshot/verifier/pipeline/setup/OptionalStep.java</include>
        <include>verifier/src/main/java/dev/earshot/verifier/pipeline/crosscheck/RequiredCheck.java</include>
      </includes>
      <!-- what trying the examples in a clone leaves behind; some of it is private keys -->
      <excludes>
        <exclude>**/target/**</exclude>
        <exclude>**/*.class</exclude>
        <exclude>docs/examples/tutorial/classes/**</exclude>
        <exclude>docs/examples/deployment/*/**/*</exclude>
      </excludes>
    </fileSet>
  </fileSets>

  <dependencySets>
    <dependencySet>
      <outputDirectory>lib/earshot/lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <excludes>
        <exclude>dev.earshot:earshot-cli</exclude>
      </excludes>
    </dependencySet>
  </dependencySets>
</assembly>
