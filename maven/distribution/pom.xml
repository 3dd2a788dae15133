<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.earshot</groupId>
    <artifactId>earshot-parent</artifactId>
    <version>0.11.0</version>
    <relativePath>../parent</relativePath>
  </parent>
  <artifactId>earshot-distribution</artifactId>
  <name>Earshot archive</name>
  <description>The archive from which Earshot is installed.</description>

  <properties>
    <publish.phase>none</publish.phase>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.earshot</groupId><artifactId>earshot-cli</artifactId></dependency>
    <!-- these two are named so that they are built before the archive -->
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-maven-plugin</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.earshot</groupId><artifactId>earshot-akka</artifactId><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>compile</scope></dependency>
  </dependencies>

  <build>
    <finalName>earshot-${project.version}</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>completion</id>
            <goals><goal>run</goal></goals>
            <phase>${archive.phase}</phase>
            <configuration>
              <target>
                <java jar="${project.basedir}/../../cli/target/earshot-cli.jar" fork="true" failonerror="true" logError="true" output="${project.build.directory}/completion">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="completion"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <goals><goal>single</goal></goals>
            <phase>${archive.phase}</phase>
            <configuration>
              <descriptors><descriptor>src/main/archive.xml</descriptor></descriptors>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <recompressZippedFiles>false</recompressZippedFiles>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution><id>default-test</id><phase>none</phase></execution>
          <execution>
            <id>archive</id>
            <goals><goal>test</goal></goals>
            <!-- the tests install the archive; within a phase, plugins run in the order of this file -->
            <phase>${archive.phase}</phase>
            <configuration>
              <systemPropertyVariables>
                <earshot.version>${project.version}</earshot.version>
                <maven.home>${maven.home}</maven.home>
                <fetched>${settings.localRepository}</fetched>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>manual</id>
                <goals><goal>run</goal></goals>
                <phase>prepare-package</phase>
                <configuration>
                  <target>
                    <exec executable="${project.basedir}/../../.ci/manual" failonerror="true">
                      <arg file="${project.build.directory}/manual"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>central</id>
                <goals><goal>run</goal></goals>
                <phase>package</phase>
                <configuration>
                  <target>
                    <property name="bundle" value="${project.build.directory}/central"/>
                    <delete dir="${bundle}" quiet="true"/>
                    <copy todir="${bundle}"><fileset dir="${project.basedir}/../../target/repository"/></copy>
                    <!-- Maven Central asks for a site and a repository. The other poms inherit them from this one. -->
                    <fail message="A release names its site and its Git repository: add -Drelease.site=URL -Drelease.repository=URL.">
                      <condition>
                        <not>
                          <and>
                            <matches string="${release.site}" pattern="^https://[\w./~%-]+$"/>
                            <matches string="${release.repository}" pattern="^https://[\w./~%-]+$"/>
                          </and>
                        </not>
                      </condition>
                    </fail>
                    <property name="root" value="${bundle}/dev/earshot/earshot/${project.version}/earshot-${project.version}.pom"/>
                    <replace file="${root}" encoding="UTF-8" failOnNoReplacements="true">
                      <replacefilter token="&lt;project " value="&lt;project child.project.url.inherit.append.path=&quot;false&quot; "/>
                      <replacefilter>
                        <replacetoken><![CDATA[<licenses>]]></replacetoken>
                        <replacevalue expandProperties="true"><![CDATA[<url>${release.site}</url>
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${release.repository}</connection>
    <url>${release.repository}</url>
  </scm>
  <licenses>]]></replacevalue>
                      </replacefilter>
                    </replace>
                    <checksum algorithm="SHA-1" fileext=".sha1" file="${root}" forceOverwrite="true"/>
                    <checksum algorithm="MD5" fileext=".md5"><fileset dir="${bundle}" excludes="**/*.sha1"/></checksum>
                    <fail message="A release needs a Javadoc jar beside each sources jar; build it without -Dmaven.javadoc.skip.">
                      <condition>
                        <resourcecount when="greater" count="0">
                          <fileset dir="${bundle}" includes="**/*-sources.jar">
                            <present present="srconly" targetdir="${bundle}"><globmapper from="*-sources.jar" to="*-javadoc.jar"/></present>
                          </fileset>
                        </resourcecount>
                      </condition>
                    </fail>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
