package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project's script, with scripts that stand in for Maven and Java. */
class ProjectScriptTest {
    private static final String FETCHING = "earshot: fetching the libraries\n";

    @TempDir
    Path folder;

    private Path project;

    @BeforeEach
    void make_a_project() throws IOException {
        project = folder.resolve("my votes");
        FileTransaction files = new FileTransaction(folder);
        files.writeScript("my votes/earshot", ProjectTemplates.text("earshot.sh"));
        LauncherFiles.of(BuildTool.MAVEN).forEach((file, text) -> files.write("my votes/.earshot/" + file, text));
        files.write("my votes/.earshot/repository/a jar", "");
        files.write("my votes/core/src/main/java/Vote.java", "");
        files.writeScript("my votes/mvnw", """
                #!/bin/sh
                case $* in
                  *build-classpath) : >"$PWD/a jar"; printf %s "$PWD/a jar" >.earshot/target/classpath ;;
                esac
                """);
        files.writeScript("jdk/bin/java", """
                #!/bin/sh
                case $* in
                  -XX:DumpLoadedClassList=*) echo "$1" >>dumps; [ ! -e damaged ]; exit ;;
                  -Xshare:dump*) : >"${3#*=}"; exit ;;
                  --dry-run*-Xbad*) exit 1 ;;
                  --dry-run*) [ ! -e damaged ]; exit ;;
                esac
                for word; do
                  case $word in
                    @*) grep '^-' "${word#@}" >&3 ;;
                    -X*) echo "$word" >&3 ;;
                    *) printf '%s\\n' "$word" ;;
                  esac
                done 3>options
                exit 2
                """);
        files.write("jdk/release", "JAVA_VERSION=\"17\"\n");
        files.commit();
    }

    @Test
    void it_starts_earshot_with_the_projects_folder_and_passes_on_the_exit_code() throws Exception {
        assertThat(run("verify")).isEqualTo(FETCHING + """
                -Dearshot.command=my votes/earshot
                -Dearshot.project=my votes
                -Dearshot.repository=my votes/.earshot/repository
                -cp
                %s/a jar
                dev.earshot.cli.Main
                verify
                exit 2""".formatted(project.toRealPath()));

        assertThat(lines("options")).noneMatch(option -> option.startsWith("--sun-misc"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        run("verify");
        assertThat(lines("options")).contains("--sun-misc-unsafe-memory-access=allow");
    }

    @Test
    void it_gives_each_command_the_options_of_the_installed_launcher() throws Exception {
        run("verify");
        assertThat(lines("options"))
                .contains("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmn64m")
                .anyMatch(option -> option.startsWith("-XX:SharedArchiveFile="));

        run("log serve");
        assertThat(lines("options")).contains("-XX:+ExitOnOutOfMemoryError").doesNotContain("-XX:TieredStopAtLevel=1");
    }

    @Test
    void projects_and_windows_have_every_argument_file_and_windows_the_same_lists_of_commands() throws IOException {
        Path shared = Path.of("src/main/resources/dev/earshot/cli/launcher");
        String windows = Files.readString(Path.of("src/main/resources/dev/earshot/cli/launcher/options.cmd"));

        assertThat(shared.toFile().list((parent, name) -> name.endsWith(".args")))
                .isNotEmpty()
                .allSatisfy(name -> {
                    assertThat(project.resolve(".earshot/launcher/" + name))
                            .hasSameTextualContentAs(shared.resolve(name));
                    assertThat(windows).containsPattern("(?m)^(?!rem).*[=( ]" + name.replace(".args", "") + "[\" ]");
                });
        assertThat(Pattern.compile("for %%c in \\((.*?)\\)").matcher(windows).results())
                .hasSize(3)
                .allSatisfy(commands -> assertThat(shared.resolve("start.sh"))
                        .content()
                        .containsPattern("[^|] " + commands.group(1).replace(" ", " \\| ") + "\\)"));
    }

    @Test
    void the_class_archive_is_made_once_and_not_in_continuous_integration() throws Exception {
        assertThat(shell("CI=true sh 'my votes/earshot' list")).endsWith("exit 2");
        assertThat(folder.resolve("dumps")).doesNotExist();

        run("list");
        run("list");

        assertThat(lines("dumps")).hasSize(1);
        assertThat(project.resolve(".earshot/target/cds").toFile().list((folder, name) -> name.endsWith(".jsa")))
                .hasSize(1);
    }

    @Test
    void first_starts_with_equal_process_ids_share_no_temporary_file() throws Exception {
        // subshells have the $$ of their parent
        shell("sh -c '(. \"$0\"); rm -rf my*/.earshot/target/cds; (. \"$0\")' 'my votes/earshot' list");

        assertThat(lines("dumps")).hasSize(2).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start.sh", "collector.args"})
    void a_missing_file_of_the_launcher_does_not_look_like_a_verdict(String name) throws Exception {
        run("list");
        Path file = project.resolve(".earshot/launcher/" + name).toRealPath();
        Files.delete(file);

        assertThat(run("list"))
                .isEqualTo("error: '" + file
                        + "' cannot be read; restore .earshot with the installed earshot new --upgrade\nexit 3");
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
        assertThat(shell("EARSHOT_JAVA_OPTS=-Xbad sh 'my votes/earshot' list"))
                .contains("cannot start Earshot")
                .endsWith("exit 3");

        shell(": >damaged; touch -t 203701010000 'my votes/a jar'");
        assertThat(run("list")).contains("cannot start Earshot").endsWith("exit 3");
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file));
    }

    private String run(String arguments) throws IOException, InterruptedException {
        return shell("sh 'my votes/earshot' " + arguments);
    }

    private String shell(String line) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        List.of("CI", "EARSHOT_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .forEach(builder.environment()::remove);
        Process process = builder.start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit "
                + process.waitFor();
    }
}
