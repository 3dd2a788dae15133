package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two modules that use different versions of a library. A script stands in for a Maven that never replaces a class, and
 * {@code .ci/builds} has the real tools.
 */
class ProjectLibrariesTest {
    private static final String COMPILING = "earshot: compiling the project\n";
    private static final String ASKING = "earshot: asking the build for the project's libraries\n";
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
        Path wrapper = write("mvnw", """
                #!/bin/sh
                for module in one two; do
                  mkdir -p $module/target/classes
                  case $* in
                    *build-classpath*)
                      [ ! -e ../offline ] || exit 1
                      printf %s "${PWD%/*}/library-$module/classes" >$module/target/earshot-class-path ;;
                    *)
                      [ -z "$(find $module/target/classes -name '*.class')" ] || continue
                      cp -R ../compiled-$module/. $module/target/classes
                      echo $module >>../compiled ;;
                  esac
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
    void each_algorithm_gets_the_library_of_its_module_also_in_a_replay_and_from_the_installed_command() {
        Ran first = sample(project, "One");
        assertExit(0, first);
        assertThat(first.err()).isEqualTo(COMPILING + ASKING);

        forget_the_script();

        assertExit(0, sample(project, "One"));
        String file = "target/earshot/sample-Two-x-is-1.itf.json";
        assertThat(sample(project, "Two").out()).contains(" replay " + file + "\n");
        assertThat(Ran.in(project, "replay", file).out()).endsWith(" same=true\n");
    }

    @Tag("medium")
    @Test
    void the_installed_command_names_a_missing_library_and_not_the_build_file() throws IOException {
        sample(project, "One");
        forget_the_script();
        Files.setLastModifiedTime(
                project.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
        Files.move(folder.resolve("library-one"), folder.resolve("gone"));
        Files.move(folder.resolve("library-two"), folder.resolve("also gone"));

        Ran ran = sample(project, "One");

        assertExit(3, ran);
        assertThat(ran.err()).contains("library-one/classes' is missing").doesNotContain("has changed");
    }

    @Tag("medium")
    @Test
    void so_does_a_source_file() {
        assertExit(0, sample(project, "one/src/main/java/own/One.java"));
        assertExit(1, sample(project, "two/src/main/java/own/Two.java"));
    }

    @Tag("medium")
    @Test
    void the_build_is_asked_again_only_if_a_build_file_has_changed_or_a_library_is_gone() throws IOException {
        sample(project, "One");
        assertThat(sample(project, "One").err()).isEmpty();

        write("one/src/main/resources/more.txt", "");
        assertThat(sample(project, "One").err()).isEqualTo(COMPILING);

        write("pom.xml", POM + "\n");
        assertThat(sample(project, "One").err()).isEqualTo(COMPILING + ASKING);

        Files.move(folder.resolve("library-two"), folder.resolve("gone"));
        assertThat(sample(project, "One").err()).isEqualTo(COMPILING + ASKING);
    }

    @Tag("medium")
    @Test
    void maven_compiles_anew_the_modules_that_a_change_can_affect() throws IOException {
        sample(project, "One");
        Path compiled = folder.resolve("compiled");

        Files.delete(compiled);
        write("two/src/main/java/own/More.java", "");
        sample(project, "One");
        assertThat(compiled).hasContent("two");

        Files.delete(compiled);
        Files.copy(
                folder.resolve("library-two/classes/lib/Start.class"),
                folder.resolve("library-two/classes/lib/More.class"));
        sample(project, "One");
        assertThat(compiled).hasContent("one\ntwo");
    }

    @Tag("medium")
    @Test
    void a_build_that_does_not_answer_gives_a_warning_and_its_old_answer_is_not_used() throws IOException {
        sample(project, "One");
        write("pom.xml", POM + "\n");
        Files.createFile(folder.resolve("offline"));

        assertThat(sample(project, "OneThirdRule").err())
                .isEqualTo(COMPILING + ASKING + "warning: the build has not named the project's libraries, see"
                        + " '.earshot/target/libraries.log'; if an algorithm uses one, give --classpath\n");
        assertThat(sample(project, "One").exit()).isNotZero();
    }
}
