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
