package dev.earshot.specs.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/run} in a repository of its own, where stand-ins for Maven and the other scripts log their calls. */
@Tag("medium")
class StagesTest {
    /** Logs its call, and then runs the hook, whose exit code is its own. */
    private static final String STAND_IN = """
            #!/bin/sh
            call=$(echo "${EARSHOT_MEDIUM_TESTS:+medium }${0##*/}" "$@" | sed 's/ -Pmedium .*/ on a newer JDK/')
            echo "$call" >>"$HOME/calls"
            [ "$call" != previous-release ] || echo previous.jar
            eval "$HOOK"
            """;

    private static final String FORMAT = "mvn -B spotless:check";
    private static final String BUILD = "medium mvn -B verify";
    private static final String PACKAGE = "mvn -B -q -Parchive -DskipTests package";
    private static final String SLOW =
            "mvn -B -Pheavy -Dgroups=(catalogue | slow) & !heavy -Dprevious.jar=previous.jar verify";
    private static final String HEAVY = "heavy --minutes 3 --limit 15";
    private static final String JDK = "mvn -B on a newer JDK";
    private static final List<String> ALL = List.of(
            FORMAT,
            "lint-scripts",
            "previous-release",
            BUILD,
            "neighbours",
            "builds surefire_2_22 surefire_3_5",
            "previous-release",
            SLOW,
            HEAVY,
            JDK);

    private record Ran(int exit, String printed, List<String> calls) {}

    @TempDir
    Path home;

    @TempDir
    Path clone;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void make_the_repository() throws Exception {
        for (String tool : List.of("mvn", "cvc5", "chromedriver", "redis-server", "gradle")) {
            standIn(home.resolve("bin").resolve(tool));
        }
        for (String script : List.of("lint-scripts", "previous-release", "neighbours", "builds", "heavy")) {
            standIn(clone.resolve(".ci").resolve(script));
        }
        Path jdk = home.resolve(".sdkman/candidates/java/99");
        standIn(jdk.resolve("bin/javac"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"99\"\n");
        Files.copy(Path.of("../.ci/run"), clone.resolve(".ci/run"));
        Files.writeString(clone.resolve(".gitignore"), "target/\n");
        shell("git init && git config user.name test && git config user.email test@example.org");
        shell("git add . && git commit -m first");
    }

    @Test
    void without_arguments_all_stages_run_even_if_they_passed_before() throws Exception {
        for (int i = 0; i < 2; i++) {
            Ran ran = ci();

            assertThat(ran.calls()).isEqualTo(ALL);
            assertThat(ran.exit()).isZero();
            assertThat(ran.printed()).endsWith(" s: passed\n");
        }
    }

    @Test
    void named_stages_run_in_the_usual_order_and_make_what_they_need() throws Exception {
        assertThat(ci("format").calls()).containsExactly(FORMAT, "lint-scripts");
        assertThat(ci("slow", "neighbours").calls()).containsExactly(PACKAGE, "neighbours", "previous-release", SLOW);
        assertThat(ci("neighbours", "build").calls()).containsExactly(BUILD, "neighbours");
    }

    @Test
    void the_failure_of_any_command_ends_the_run() throws Exception {
        for (String call : ALL) {
            Ran ran = failingAt(call);

            assertThat(ran.calls()).isEqualTo(ALL.subList(0, ALL.indexOf(call) + 1));
            assertThat(ran.exit()).isEqualTo(1);
        }
    }

    @Test
    void a_resumed_run_begins_with_the_stage_that_failed() throws Exception {
        assertThat(failingAt(SLOW).printed())
                .endsWith(" s: slow failed; go on with --resume, or after a fix with --carry-over\n");

        assertThat(ci("--resume").calls()).containsExactly(PACKAGE, "previous-release", SLOW, HEAVY, JDK);
        assertThat(ci("--resume").calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo more >>.gitignore", "echo more >>new", "mv new other", "git commit --amend -m other"})
    void a_pass_does_not_hold_for_changed_sources(String change) throws Exception {
        shell("echo text >new");
        ci("format");
        shell(change);

        assertThat(ci("--resume", "format").calls()).containsExactly(FORMAT, "lint-scripts");
    }

    @Test
    void a_pass_does_not_hold_for_sources_that_were_edited_during_the_stage() throws Exception {
        environment.put("HOOK", "touch new");
        ci("build");
        environment.clear();
        shell("rm new");

        assertThat(ci("--resume", "build").calls()).containsExactly(BUILD);
    }

    @Test
    void a_pass_does_not_hold_for_another_slice() throws Exception {
        ci();
        environment.put("HEAVY_SLICE", "3/40");

        assertThat(ci("--resume").calls()).containsExactly(PACKAGE, "heavy --slice 3/40 --limit 15");
    }

    @Test
    void nor_for_another_base_or_turn() throws Exception {
        ci("heavy");
        environment.put("HEAVY_BASE", "main");

        assertThat(ci("--resume", "heavy").calls())
                .containsExactly(PACKAGE, "heavy --minutes 3 --base main --limit 15");

        environment.put("HEAVY_TURN", "7");

        assertThat(ci("--resume", "heavy").calls())
                .containsExactly(PACKAGE, "heavy --minutes 3 --base main --turn 7 --limit 15");
    }

    @Test
    void a_run_that_is_over_its_time_selects_fewer_heavy_tests_and_says_so() throws Exception {
        // the shell counts on from this value
        environment.put("SECONDS", "3000");

        Ran ran = ci("heavy");

        assertThat(ran.calls()).containsExactly(PACKAGE, "heavy --minutes 1 --limit 15");
        assertThat(ran.printed()).contains("the run is over its 45 minutes");
    }

    @Test
    void passes_at_other_commits_are_carried_over_on_request_and_named() throws Exception {
        ci();
        failingAt(HEAVY);
        shell("touch fix");

        Ran ran = ci("--carry-over");

        assertThat(ran.calls()).containsExactly(PACKAGE, HEAVY, JDK);
        assertThat(ran.printed())
                .endsWith(
                        " s: passed; carried over from other commits: format previous build neighbours adoption slow\n");
        assertThat(ci("--resume").calls()).containsExactlyElementsOf(ALL.subList(0, ALL.indexOf(HEAVY)));
    }

    @Test
    void a_failure_revokes_a_pass_at_another_commit() throws Exception {
        ci("build");
        shell("touch fault");
        failingAt(BUILD, "--resume", "build");

        assertThat(ci("--carry-over", "build").calls()).containsExactly(BUILD);
    }

    @Test
    void the_costly_quick_tests_of_this_build_are_printed_and_fail_nothing() throws Exception {
        shell("mkdir -p m/target/cpu-times && printf '9000\\t\\tDeleted#a\\n' >m/target/cpu-times/Deleted.tsv");
        environment.put(
                "HOOK",
                "printf '600\\t\\tA#over\\n500\\t\\tA#within\\n3000\\tmedium\\tA#tagged\\n1200\\t\\tA\\n'"
                        + " >m/target/cpu-times/A.tsv");

        Ran ran = ci("build");

        assertThat(ran.exit()).isZero();
        assertThat(ran.printed().lines().filter(line -> !line.startsWith("ci: ")))
                .containsExactly("    1.2 s  A", "    0.6 s  A#over");
    }

    @Test
    void help_the_list_and_wrong_usage_run_nothing() throws Exception {
        Ran help = ci("build", "--help");
        Ran list = ci("--list");

        assertThat(help.printed()).startsWith("Usage: .ci/run ");
        assertThat(list.printed().lines().map(line -> line.split(" ")[0]))
                .containsExactly("format", "previous", "build", "neighbours", "adoption", "slow", "heavy", "jdk");
        assertThat(List.of(help, list))
                .allMatch(ran -> ran.exit() == 0 && ran.calls().isEmpty());
        assertThat(ci("format", "biuld"))
                .isEqualTo(new Ran(
                        3,
                        "error: 'biuld' is neither an option nor a stage; the stages are format, previous, build,"
                                + " neighbours, adoption, slow, heavy, jdk\n",
                        List.of()));
    }

    private static void standIn(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, STAND_IN).toFile().setExecutable(true))
                .isTrue();
    }

    private Ran failingAt(String call, String... arguments) throws Exception {
        environment.put("HOOK", "[ \"$call\" != '" + call + "' ]");
        Ran ran = ci(arguments);
        environment.clear();
        return ran;
    }

    private Ran ci(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash", ".ci/run"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private void shell(String line) throws Exception {
        Ran ran = run(List.of("sh", "-c", line));
        assertThat(ran.exit()).as(ran.printed()).isZero();
    }

    private Ran run(List<String> command) throws Exception {
        Path calls = Files.writeString(home.resolve("calls"), "");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(clone.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ran(process.waitFor(), printed, Files.readAllLines(calls));
    }
}
