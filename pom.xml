<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.earshot</groupId>
  <artifactId>earshot</artifactId>
  <version>0.11.0</version>
  <packaging>pom</packaging>
  <name>Earshot</name>
  <description>Distributed algorithms in the Heard-Of model: declared once in Java, run, simulated, explored and proved.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Earshot authors</name>
    </developer>
  </developers>

  <modules>
    <module>maven/parent</module>
    <module>specs</module>
    <module>rounds-runtime</module>
    <module>maven/akka</module>
    <module>maven/databind</module>
    <module>verifier</module>
    <module>protocols</module>
    <module>experiments</module>
    <module>replicated-log</module>
    <module>cli</module>
    <module>runtime-tests</module>
    <module>maven/plugin</module>
    <module>benchmarks</module>
    <module>maven/lint</module>
    <module>maven/distribution</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>
    <junit.version>5.14.5</junit.version>
    <maven-plugin-tools.version>3.15.2</maven-plugin-tools.version>
    <!-- "exports" would warn of each nullness annotation; ApiTest checks what signatures reach -->
    <lint>-Xlint:all,-processing,-exports,-missing-explicit-ctor</lint>
    <!-- Surefire's JVMs for a module; a second one would spend most of the quick tests on warming up -->
    <forkCount>1</forkCount>
    <test.jvm.args/>
    <!-- with the quick compiler alone, the code cache has 48 MB, and a long run keeps discarding and compiling the same code -->
    <test.memory>-XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=256m</test.memory>
    <!-- .ci/run asks for huge pages where Linux gives them on request -->
    <test.pages/>
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <!-- for modules whose tests compute for minutes: the optimising compiler, for the hottest code only and with little inlining -->
    <test.compiler.long>-XX:Tier4InvocationThreshold=200000 -XX:Tier4MinInvocationThreshold=24000 -XX:Tier4CompileThreshold=600000 -XX:Tier4BackEdgeThreshold=1600000 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0 -XX:-OmitStackTraceInFastThrow</test.compiler.long>
    <!-- for the modules that prove, simulate or lint for minutes, and whose quick tests end before the optimising compiler pays -->
    <test.compiler.proofs>-XX:TieredStopAtLevel=1</test.compiler.proofs>
    <!-- the phase in which the archive is made and tested; the profiles archive, medium and release set it -->
    <archive.phase>none</archive.phase>
    <!-- the phase in which a module's jars, sources and Javadoc go to target/repository; none for what is not published -->
    <publish.phase>${archive.phase}</publish.phase>
    <test.groups.excluded>heavy,catalogue,slow,transcripts,medium</test.groups.excluded>
    <!-- whether small examples are verified with the full budgets -->
    <earshot.test.full>false</earshot.test.full>
    <golden.update>false</golden.update>
    <!-- a commit; only the files that differ from it are formatted or checked -->
    <format.since>NONE</format.since>
  </properties>

  <!-- Users import this pom as the BOM, where a version also overrides what their own libraries ask for. So it has
       only what generated projects name without a version. Earshot's libraries are in maven/parent/pom.xml. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-specs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-rounds-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-akka</artifactId><version>${project.version}</version><type>pom</type></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-verifier</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-protocols</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-replicated-log</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.earshot</groupId><artifactId>earshot-maven-plugin</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-plugin-plugin</artifactId><version>${maven-plugin-tools.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <!-- most tests are short and have one thread: the optimising compiler would take a core and give little back -->
            <argLine>${test.compiler} ${test.memory} ${test.pages} ${test.jvm.args}</argLine>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <excludedGroups>${test.groups.excluded}</excludedGroups>
            <systemPropertyVariables>
              <golden.update>${golden.update}</golden.update>
              <earshot.test.full>${earshot.test.full}</earshot.test.full>
              <earshot.test.cpu-times>${project.build.directory}/cpu-times</earshot.test.cpu-times>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <!-- tests are compiled and run on the class path -->
          <useModulePath>false</useModulePath>
          <compilerArgs>
            <arg>${lint}</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[17,)</version><message>Earshot is built with JDK 17 or newer; set JAVA_HOME to one.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.8.7,)</version><message>Earshot is built with Maven 3.8.7 or newer.</message></requireMavenVersion>
                <dependencyConvergence/>
                <requireUpperBoundDeps/>
                <banDuplicatePomDependencyVersions/>
                <requirePluginVersions/>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.lmdbjava:*</exclude>
                    <exclude>org.lz4:*</exclude>
                    <!-- 2.8.5 is the newest Akka on Maven Central whose licence has become Apache-2.0: see NOTICE -->
                    <exclude>com.typesafe.akka:*:[2.8.6,)</exclude>
                    <exclude>com.typesafe.akka:akka-cluster-metrics_*</exclude>
                    <exclude>*:*_2.12</exclude>
                    <exclude>*:*_3</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.3.1</version>
        <executions>
          <execution>
            <goals><goal>jar-no-fork</goal></goals>
            <phase>${publish.phase}</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <!-- the plugin takes the packages of qualified exports for API -->
          <excludePackageNames>*.specs.api:*.specs.engine.copies:*.specs.engine.encoding:*.specs.engine.loading:*.specs.engine.output:*.specs.engine.parts:*.specs.engine.plumbing:*.specs.engine.types:*.specs.engine.values:*.runtime.identity:*.runtime.progress:*.runtime.storage:*.runtime.text:*.verifier.bytecode.classes:*.verifier.bytecode.constructors:*.verifier.bytecode.order:*.verifier.evidence:*.verifier.explore.search:*.verifier.explore.termination:*.verifier.pipeline.pasting:*.verifier.pipeline.setup:*.verifier.prove.cache:*.verifier.prove.smt:*.verifier.refute:*.verifier.report.diagram:*.verifier.report.launch:*.verifier.tla:*.verifier.variation:*.verifier.variation.thresholds:*.verifier.verdict.account:*.verifier.verdict.attempts:*.verifier.verdict.parameters:*.log.data:*.log.message:*.log.ports:*.log.replica:*.log.service.kv:*.log.service.resp:*.log.session:*.log.slot:*.log.store</excludePackageNames>
          <doclint>all,-missing</doclint>
          <quiet>true</quiet>
          <notimestamp>true</notimestamp>
          <use>false</use>
          <detectOfflineLinks>false</detectOfflineLinks>
          <additionalJOptions><option>-J-XX:TieredStopAtLevel=1</option><option>-J-XX:+UseSerialGC</option></additionalJOptions>
        </configuration>
        <executions>
          <execution>
            <goals><goal>jar</goal></goals>
            <phase>${publish.phase}</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- A Maven repository of Earshot's own artifacts, for the archive and for "earshot new". The deploy plugin would refuse to work offline. -->
            <id>repository</id>
            <goals><goal>run</goal></goals>
            <phase>${publish.phase}</phase>
            <configuration>
              <target>
                <property name="artifact" value="${maven.multiModuleProjectDirectory}/target/repository/dev/earshot/${project.artifactId}"/>
                <property name="published" value="${project.artifactId}-${project.version}"/>
                <delete dir="${artifact}" quiet="true"/>
                <copy file="${project.basedir}/pom.xml" tofile="${artifact}/${project.version}/${published}.pom" quiet="true"/>
                <copy todir="${artifact}/${project.version}" quiet="true">
                  <fileset dir="${project.build.directory}" includes="${project.build.finalName}.jar ${project.build.finalName}-sources.jar ${project.build.finalName}-javadoc.jar"/>
                  <globmapper from="${project.build.finalName}*" to="${published}*"/>
                </copy>
                <checksum algorithm="SHA-1" fileext=".sha1"><fileset dir="${artifact}"/></checksum>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
          </java>
          <ratchetFrom>${format.since}</ratchetFrom>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- javac 21 and newer warn of more; the classes are still those of release 17 -->
      <id>newer-jdk</id>
      <activation><jdk>[21,)</jdk></activation>
      <properties>
        <lint>-Xlint:all,-processing,-exports,-missing-explicit-ctor,-this-escape</lint>
      </properties>
    </profile>
    <profile>
      <!-- Akka's sun.misc.Unsafe and Z3's natives are allowed by name; older JVMs refuse to start with the first option -->
      <id>unsafe-by-leave</id>
      <activation><jdk>[23,)</jdk></activation>
      <properties>
        <test.jvm.args>--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</test.jvm.args>
      </properties>
    </profile>
    <profile>
      <id>huge-pages</id>
      <activation><property><name>env.EARSHOT_HUGE_PAGES</name></property></activation>
      <properties>
        <test.pages>-XX:+UseTransparentHugePages</test.pages>
      </properties>
    </profile>
    <profile>
      <!-- adds the jars of sources and Javadoc, target/repository, and the archive in maven/distribution/target -->
      <id>archive</id>
      <properties>
        <archive.phase>package</archive.phase>
      </properties>
    </profile>
    <profile>
      <!-- what Maven Central asks for but signatures, in maven/distribution/target/central: see CONTRIBUTING.md -->
      <id>release</id>
      <properties>
        <archive.phase>package</archive.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireReleaseVersion/>
                    <requireReleaseDeps/>
                    <requireJavaVersion><version>[17,18)</version><message>A release is built with JDK 17, so that others can build the same bytes.</message></requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- adds the archive, and the tests tagged medium, in the same JVMs and with the same budgets as the quick ones -->
      <id>medium</id>
      <activation><property><name>env.EARSHOT_MEDIUM_TESTS</name></property></activation>
      <properties>
        <test.groups.excluded>heavy,catalogue,slow,transcripts</test.groups.excluded>
        <forkCount>2</forkCount>
        <test.compiler.proofs>${test.compiler.long}</test.compiler.proofs>
        <archive.phase>package</archive.phase>
      </properties>
    </profile>
    <profile>
      <!-- long suites: large n, many seeds -->
      <id>heavy</id>
      <properties>
        <test.groups.excluded/>
        <earshot.test.full>true</earshot.test.full>
        <forkCount>2</forkCount>
        <test.compiler>${test.compiler.long}</test.compiler>
        <test.compiler.proofs>${test.compiler.long}</test.compiler.proofs>
      </properties>
    </profile>
  </profiles>
</project>
