package dev.earshot.cli.project;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What differs between a Maven project and a Gradle project. */
@NullMarked
enum BuildTool {
    MAVEN("maven/", ".xml", "mvn verify", "Maven 3.8.7 or newer", "pom.xml", "<earshot\\.version>\\s*"),
    GRADLE(
            "gradle/",
            ".kts",
            "gradle build",
            "Gradle (tested with 9.3.1)",
            "gradle.properties",
            "(?m)^[ \\t]*earshotVersion[ \\t]*[=:][ \\t]*");

    private final String templates;
    private final String suffix;
    /** The command that builds and tests a project. */
    final String command;

    final String requirement;
    /** The file that states Earshot's version. */
    final String versionFile;
    /** Matches that statement; its only group is the version. */
    final Pattern version;

    BuildTool(
            String templates,
            String suffix,
            String command,
            String requirement,
            String versionFile,
            String beforeVersion) {
        this.templates = templates;
        this.suffix = suffix;
        this.command = command;
        this.requirement = requirement;
        this.versionFile = versionFile;
        this.version = Pattern.compile(beforeVersion + "([0-9][\\w.-]*)");
    }

    /** The files of which the root of a project has at least one. */
    List<String> buildFiles() {
        return switch (this) {
            case MAVEN -> List.of("pom.xml");
            case GRADLE -> List.of("settings.gradle.kts", "settings.gradle", "build.gradle.kts", "build.gradle");
        };
    }

    /** The statement of this Earshot's version. */
    String versionLine() {
        return switch (this) {
            case MAVEN -> "<earshot.version>" + ProjectTemplates.version() + "</earshot.version>";
            case GRADLE -> "earshotVersion=" + ProjectTemplates.version();
        };
    }

    /** The part of a build file that declares the project's repository. */
    String repositories() {
        return ProjectTemplates.text(templates + "repositories" + suffix);
    }

    /** The part of a build file that declares the dependencies of an algorithm and its test. */
    String dependencies(boolean withCatalogue, boolean withAkka) {
        String catalogue = switch (this) {
            case MAVEN -> """
                    <dependency>
                      <groupId>dev.earshot</groupId>
                      <artifactId>earshot-protocols</artifactId>
                    </dependency>
                    """;
            case GRADLE -> "implementation(\"dev.earshot:earshot-protocols\")";
        };
        return ProjectTemplates.filled(
                templates + "dependencies" + suffix,
                Map.of(
                        "catalogue",
                        withCatalogue ? catalogue : "",
                        "library",
                        ProjectTemplates.text(withAkka ? "akka/dependencies.xml" : "maven/specs.xml")));
    }

    /** The build files of a new project, its workflow and what git ignores. */
    Map<String, String> project(String artifact, StarterAlgorithm starter, boolean withAkka) {
        Map<String, String> values = Map.of(
                "package", starter.names().packageName(),
                "artifact", artifact,
                "version", ProjectTemplates.version(),
                "repositories", repositories(),
                "dependencies", dependencies(starter.usesCatalogue(), withAkka),
                "compiler", String.join(this == MAVEN ? " " : "\", \"", LauncherFiles.compilerOptions()),
                "logging", ProjectTemplates.text("gradle/logging.kts"),
                "steps", ProjectTemplates.text(templates + "steps.yml"));
        Map<String, String> files = new LinkedHashMap<>();
        files.put(".gitignore", ProjectTemplates.text(templates + "gitignore"));
        files.put(".github/workflows/verify.yml", ProjectTemplates.filled("verify.yml", values));
        switch (this) {
            case MAVEN -> {
                files.put("pom.xml", ProjectTemplates.filled("maven/pom.xml", values));
                files.put(".mvn/jvm.config", String.join("\n", LauncherFiles.compilerOptions()) + "\n");
            }
            case GRADLE -> {
                files.put("settings.gradle.kts", ProjectTemplates.filled("gradle/settings.gradle.kts", values));
                files.put("build.gradle.kts", ProjectTemplates.filled("gradle/build.gradle.kts", values));
                files.put(versionFile, versionLine() + "\n");
            }
        }
        return files;
    }

    /** The project's script for cmd.exe. */
    String windowsScript() {
        String version = ProjectTemplates.version();
        return ProjectTemplates.batch(
                "earshot.cmd",
                switch (this) {
                    case MAVEN ->
                        Map.of(
                                "version",
                                version,
                                "tool",
                                "mvn",
                                "wrapper",
                                "mvnw.cmd",
                                "copy",
                                "-B -q -f .earshot\\pom.xml dependency:copy-dependencies");
                    case GRADLE ->
                        Map.of(
                                "version",
                                version,
                                "tool",
                                "gradle",
                                "wrapper",
                                "gradlew.bat",
                                "copy",
                                "-q -p .earshot libraries");
                });
    }

    /** The build files in {@code .earshot}: those that resolve the scripts' class path, and Gradle's task. */
    Map<String, String> launcherBuild() {
        String build =
                ProjectTemplates.filled(templates + "launcher" + suffix, Map.of("version", ProjectTemplates.version()));
        return switch (this) {
            case MAVEN -> Map.of("pom.xml", build);
            case GRADLE ->
                Map.of(
                        "build.gradle.kts",
                        build,
                        "settings.gradle.kts",
                        "rootProject.name = \"launcher\"\n",
                        "verify.gradle",
                        ProjectTemplates.filled("gradle/verify.gradle", Map.of("version", ProjectTemplates.version())));
        };
    }

    /** The part of the project's script that calls this tool. */
    String buildScript() {
        return ProjectTemplates.filled(
                "build.sh",
                switch (this) {
                    case MAVEN ->
                        Map.of(
                                "tool", "mvn",
                                "resolve", "-B -q -f .earshot/pom.xml dependency:build-classpath");
                    case GRADLE ->
                        Map.of(
                                "tool", "gradle",
                                "resolve", "-q -p .earshot classpath");
                });
    }
}
