package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.assertRefused;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.options.CodeWatch;
import dev.earshot.cli.sources.Project;
import dev.earshot.cli.sources.ProjectLibraries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two modules that use different versions of a library. A script stands in for a Maven that never replaces a class, and
 * {@code .ci/builds} has the real tools.
 */
class ProjectLibrariesTest {
    private static final String COMPILING = "earshot: compiling the project\n";
    private static final String ONE = "one/src/main/java/own/One.java";
    private static final String NEEDS_BUILD = "own.One needs more than the project's sources (" + ONE
            + ":9: package lib does not exist), and only the build knows whether that is current; run the command with"
            + " ./earshot, which asks the build";
    private static final String POM = "<project><modules><module>one</module><module>two</module></modules></project>";

    @TempDir
    Path folder;

    private Path project;

    @BeforeEach
    void make_a_project() throws IOException {
        folder = folder.toRealPath();
        project = folder.resolve("my project");
        write("pom.xml", POM);
        addModule("one", "One", 1);
        addModule("two", "Two", 2);
        write("earshot", "");
        Path wrapper = write("mvnw", """
                #!/bin/sh
                [ ! -e ../offline ] || exit 1
                echo called >>../calls
                here=$(pwd -P)
                for module in one two; do
                  mkdir -p $module/target/classes
                  library=library-$module
                  [ ! -e ../versions ] || library=$(cat ../versions)
                  printf '%s\\t%s\\n' classes "$here/$module/target/classes" sources "$here/$module/src/main/java" \\
                    sources "${here%/*}/shared-$module" library "${here%/*}/$library/classes" \\
                    >.earshot/target/modules/$module.module
                  [ -z "$(find $module/target/classes -name '*.class')" ] || continue
                  cp -R ../compiled-$module/. $module/target/classes
                  echo $module >>../compiled
                done
                """);
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        System.setProperty("earshot.project", project.toString());
    }

    @AfterEach
    void forget_the_script() {
        System.clearProperty("earshot.project");
    }

    private void addModule(String module, String algorithm, int number) throws IOException {
        Path library = folder.resolve("library-" + module);
        Javac.compiled(
                library,
                "lib.Start",
                "package lib; public class Start { public static int x() { return " + number + "; } }");
        write(module + "/pom.xml", "<project/>");
        Path source = write(module + "/src/main/java/own/" + algorithm + ".java", text(algorithm, "lib.Start.x()"));
        assertThat(Javac.run(List.of(
                        "-d",
                        folder.resolve("compiled-" + module).toString(),
                        "-sourcepath",
                        library.resolve("src").toString(),
                        "-implicit:none",
                        source.toString())))
                .isEmpty();
    }

    private Path write(String file, String text) throws IOException {
        return StillSource.write(project.resolve(file), text);
    }

    @Test
    void each_algorithm_gets_the_library_of_its_module_also_in_a_replay() {
        Ran first = sample(project, "One");
        assertExit(0, first);
        assertThat(first.err()).isEqualTo(COMPILING);

        String file = "target/earshot/sample-Two-x-is-1.itf.json";
        assertThat(sample(project, "Two").out()).contains(" replay " + file + "\n");
        assertThat(Ran.in(project, "replay", file).out()).endsWith(" same=true\n");
    }

    @Tag("medium")
    @Test
    void so_does_a_source_file() {
        assertExit(0, sample(project, "one/src/main/java/own/One.java"));
        assertExit(1, sample(project, "two/src/main/java/own/Two.java"));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"One", ONE})
    void the_installed_command_refuses_an_algorithm_that_uses_a_library(String name) {
        assertExit(0, sample(project, name));
        forget_the_script();

        assertRefused(NEEDS_BUILD, sample(project, name));
    }

    @Tag("medium")
    @Test
    void the_installed_command_runs_the_catalogue_in_a_project_with_libraries() throws IOException {
        assertExit(0, sample(project, "One"));
        forget_the_script();
        String classPath = System.getProperty("java.class.path");

        System.setProperty("java.class.path", jarThatNames(classPath).toString());
        try {
            assertThat(sample(project, "OneThirdRule").out()).contains("from the catalogue", "refuted=0");
            assertRefused(NEEDS_BUILD, sample(project, "One"));
        } finally {
            System.setProperty("java.class.path", classPath);
        }
    }

    /** The launcher starts the JVM with such a jar. */
    private Path jarThatNames(String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(classPath.split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        Path jar = folder.resolve("launched.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"One", ONE})
    void each_command_asks_the_build_once_since_any_file_may_choose_the_library(String name) throws IOException {
        sample(project, name);
        assertExit(0, sample(project, name));
        assertThat(folder.resolve("calls")).hasContent("called\ncalled");

        Files.writeString(folder.resolve("versions"), "library-two");

        assertExit(1, sample(project, name));
    }

    @Tag("medium")
    @Test
    void a_watch_asks_the_build_again_after_a_change() throws Exception {
        sample(project, "One");
        CodeWatch watch = CodeWatch.settled(
                Console.ofProcess(Map.of()), new CodeLocation(List.of(), Optional.of(Project.ofScript(project))));
        Files.writeString(folder.resolve("versions"), "library-two");
        write("one/target/classes/own/More.class", "");

        watch.awaitChange();

        assertThat(ProjectLibraries.of(Project.at(project)).all())
                .containsExactly(folder.resolve("library-two/classes"));
    }

    @Tag("medium")
    @Test
    void maven_compiles_anew_the_modules_that_a_change_can_affect() throws IOException {
        sample(project, "One");
        Path compiled = folder.resolve("compiled");

        Files.delete(compiled);
        write("../shared-two/More.java", "");
        sample(project, "One");
        assertThat(compiled).hasContent("two");

        Files.delete(compiled);
        Files.copy(
                folder.resolve("library-two/classes/lib/Start.class"),
                folder.resolve("library-two/classes/lib/More.class"));
        sample(project, "One");
        assertThat(compiled).hasContent("two");

        Files.delete(compiled);
        Files.writeString(folder.resolve("versions"), "library-two");
        sample(project, "One");
        assertThat(compiled).hasContent("one");
    }

    @Tag("medium")
    @Test
    void after_a_failed_build_only_a_source_that_needs_no_library_gets_a_verdict() throws IOException {
        sample(project, "One");
        write("one/src/main/java/own/Plain.java", text("Plain", "1"));
        Files.createFile(folder.resolve("offline"));

        Ran plain = sample(project, "one/src/main/java/own/Plain.java");

        assertExit(0, plain);
        assertThat(plain.err())
                .isEqualTo(
                        COMPILING + "warning: compiling the project failed, see '.earshot/target/compile.log'; until it"
                                + " succeeds, an algorithm that needs a library is refused\n");
        assertExit(3, sample(project, ONE));
        assertExit(3, sample(project, "One"));
    }
}
