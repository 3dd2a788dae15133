package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project's script, with scripts that stand in for Maven and Java. */
class ProjectScriptTest {
    private static final String FETCHING = "earshot: fetching the libraries\n";
    private static final String COMPILING = "earshot: compiling the project\n";

    @TempDir
    Path folder;

    private Path project;

    @BeforeEach
    void make_a_project() throws IOException {
        project = folder.resolve("my votes");
        Transaction files = new Transaction(folder);
        files.writeScript("my votes/earshot", BuildTool.MAVEN.script());
        files.write("my votes/.earshot/repository/a jar", "");
        files.write("my votes/core/src/main/java/Vote.java", "");
        files.writeScript("my votes/mvnw", """
                #!/bin/sh
                case $* in
                  *build-classpath) : >"$PWD/a jar"; printf %s "$PWD/a jar" >.earshot/target/classpath ;;
                  *) [ ! -e broken ] || { echo 'Vote.java: error'; exit 1; }; mkdir -p target/classes core/target/classes ;;
                esac
                """);
        files.writeScript("jdk/bin/java", """
                #!/bin/sh
                case $* in
                  *--dry-run*-Xbad*) exit 1 ;;
                  *--dry-run*) echo "    java.specification.version = $(cat jdk/version)" ;;
                  *) printf '%s\\n' "$@"; exit 2 ;;
                esac
                """);
        files.write("jdk/version", "17");
        files.commit();
    }

    @Test
    void it_starts_earshot_with_the_classes_of_all_modules_and_passes_on_the_exit_code() throws Exception {
        assertThat(run("verify")).isEqualTo(FETCHING + COMPILING + """
                -Dearshot.command=my votes/earshot
                -Dearshot.classpath=my votes/core/target/classes:my votes/target/classes
                -Dearshot.repository=my votes/.earshot/repository
                -cp
                %s/a jar
                dev.earshot.cli.Main
                verify
                exit 2""".formatted(project.toRealPath()));

        Files.writeString(folder.resolve("jdk/version"), "25");
        assertThat(run("verify")).startsWith("--sun-misc-unsafe-memory-access=allow\n");
    }

    @Test
    void it_gives_no_verdict_on_classes_that_are_older_than_their_sources() throws Exception {
        run("verify");
        Files.setLastModifiedTime(project.resolve(".earshot/target/compiled"), FileTime.fromMillis(0));
        Files.createFile(project.resolve("broken"));

        String refusal =
                COMPILING + "Vote.java: error\nerror: compiling the project failed, see above; the same by hand,"
                        + " in 'my votes': ./mvnw -B -q compile\nexit 3";
        assertThat(run("verify")).isEqualTo(refusal);
        assertThat(run("verify")).isEqualTo(refusal);
        assertThat(run("list")).endsWith("\nlist\nexit 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"core/src/main/java/Vote.java", "sources/Vote.java"})
    void a_changed_source_with_an_old_time_is_compiled(String name) throws Exception {
        Path source = project.resolve(name);
        Files.createDirectories(source.getParent());
        Files.writeString(source, "right");
        run("verify");
        assertThat(run("verify")).doesNotContain(COMPILING);

        Files.writeString(source, "wrong");
        Files.setLastModifiedTime(source, FileTime.fromMillis(0));

        assertThat(run("verify")).startsWith(COMPILING);
        assertThat(Files.getLastModifiedTime(source)).isGreaterThan(FileTime.fromMillis(0));
        assertThat(run("verify")).doesNotContain(COMPILING);
    }

    @Test
    void a_class_in_two_folders_is_refused_unless_the_class_path_is_given() throws Exception {
        run("verify");
        Files.createFile(project.resolve("target/classes/Vote.class"));
        Files.createFile(project.resolve("core/target/classes/Vote.class"));

        assertThat(run("verify"))
                .startsWith("error: 'Vote.class' is in more than one of 'my votes/core/target/classes:")
                .endsWith("exit 3");
        assertThat(run("verify --classpath=a")).endsWith("exit 2");
    }

    @Test
    void it_fetches_again_what_was_deleted() throws Exception {
        run("list");
        assertThat(run("list")).doesNotContain(FETCHING);

        Files.delete(project.resolve("a jar"));

        assertThat(run("list")).startsWith(FETCHING);
    }

    @Test
    void a_jvm_that_cannot_start_does_not_look_like_a_refutation() throws Exception {
        assertThat(run("-Xbad")).contains("cannot start Earshot").endsWith("exit 3");
    }

    private String run(String arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "sh 'my votes/earshot' " + arguments)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().remove("EARSHOT_JAVA_OPTS");
        Process process = builder.start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit "
                + process.waitFor();
    }
}
