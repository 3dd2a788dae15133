package dev.earshot.specs.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/run} in a repository of its own, where stand-ins for Maven and the other scripts log their calls. */
@Tag("medium")
class StagesTest {
    /** Logs its call, and then runs the hook, whose exit code is its own. */
    private static final String STAND_IN = """
            #!/bin/sh
            given=${EARSHOT_MEDIUM_TESTS:+medium }${EARSHOT_LINT_SINCE:+since $EARSHOT_LINT_SINCE }
            given=$given${EARSHOT_PREVIOUS_JAR:+after $EARSHOT_PREVIOUS_JAR }
            [ "${0##*/}" = mvn ] || given=
            call=$(echo "$given${0##*/}" "$@" | sed 's/ -Pmedium .* package$/ on a newer JDK/')
            [ "$1" != --commit ] || exec echo HEAD
            echo "$call" >>"$HOME/calls"
            [ "$call" != previous-release ] || echo previous.jar
            eval "$HOOK"
            """;

    private static final String FORMAT = "mvn -B spotless:check -Dformat.since=HEAD";
    private static final String BUILD = "medium since HEAD after previous.jar mvn -B verify";
    private static final String PACKAGE = "mvn -B -q -Parchive -DskipTests package";
    private static final String CATALOGUE =
            "mvn -B -Pheavy -Dgroups=catalogue & !heavy -pl protocols,replicated-log -am verify";
    private static final String LINT = "mvn -B -Pmedium -Darchive.phase=none -Dtest=LintTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -pl maven/lint -am verify";
    private static final String TRANSCRIPTS = "mvn -B -Pheavy -Dgroups=transcripts -pl cli -am verify";
    private static final String SLOW = "after previous.jar mvn -B -Pheavy -Dgroups=slow & !catalogue & !heavy verify";
    private static final String JDK = "mvn -B on a newer JDK";

    /** The calls of each group of stages. */
    private static final List<List<String>> GROUPS = List.of(
            List.of(FORMAT, "lint-scripts", "previous-release"),
            List.of("previous-release", BUILD),
            List.of(CATALOGUE),
            List.of(LINT),
            List.of(TRANSCRIPTS),
            List.of("neighbours", "builds surefire_2_22 surefire_3_5", "manual", JDK),
            List.of("previous-release", SLOW));

    private static List<String> calls(List<List<String>> groups) {
        return groups.stream().flatMap(List::stream).toList();
    }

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
        for (String script : List.of("lint-scripts", "previous-release", "neighbours", "builds", "manual", "heavy")) {
            standIn(clone.resolve(".ci").resolve(script));
        }
        Path jdk = home.resolve(".sdkman/candidates/java/99");
        standIn(jdk.resolve("bin/javac"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"99\"\n");
        for (String script : List.of(".ci/run", ".ci/release")) {
            Files.copy(Path.of("..", script), clone.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.writeString(clone.resolve(".gitignore"), "target/\n");
        Files.writeString(clone.resolve("pom.xml"), "spotless-maven-plugin\n1.0\n</java>\n");
        shell("git init && git config user.name test && git config user.email test@example.org");
        shell("git add . && git commit -m first");
    }

    @Test
    void without_arguments_the_stages_for_each_change_run_even_if_they_passed_before() throws Exception {
        for (int i = 0; i < 2; i++) {
            Ran ran = ci();

            assertThat(ran.calls()).containsExactlyInAnyOrderElementsOf(calls(GROUPS.subList(0, 3)));
            assertThat(ran.exit()).isZero();
            assertThat(ran.printed()).endsWith(" s: passed: format previous build catalogue\n");
        }
    }

    @Test
    void named_stages_run_in_the_usual_order_and_make_what_they_need() throws Exception {
        assertThat(ci("format").calls()).containsExactly(FORMAT, "lint-scripts");
        assertThat(ci("slow", "neighbours").calls()).containsExactly(PACKAGE, "neighbours", "previous-release", SLOW);
        assertThat(ci("neighbours", "build").calls()).containsExactly("previous-release", BUILD, "neighbours");
    }

    @Test
    void the_failure_of_any_command_ends_the_run() throws Exception {
        List<String> begun = new ArrayList<>();
        for (List<String> group : GROUPS) {
            begun.addAll(group);
            for (String call : group) {
                Ran ran = failingAt(call);

                assertThat(ran.calls()).contains(call).isSubsetOf(begun);
                assertThat(ran.printed()).contains(" failed\n").doesNotContain("passed");
                assertThat(ran.exit()).isEqualTo(1);
            }
        }
    }

    @Test
    void the_stages_of_a_group_run_at_the_same_time_and_each_is_timed() throws Exception {
        shell("mkfifo $HOME/pipe");
        environment.put(
                "HOOK", "case $call in neigh*) timeout 300 cat ~/pipe ;; builds*) timeout 300 tee ~/pipe ;; esac");

        Ran ran = ci("neighbours", "adoption");

        assertThat(ran.exit()).isZero();
        assertThat(ran.printed()).contains("ci: neighbours took ", "ci: adoption took ");
    }

    @Test
    void all_files_are_checked_once_the_formatter_has_changed() throws Exception {
        shell("echo other >>pom.xml");
        assertThat(ci("format").calls()).startsWith(FORMAT);

        Files.writeString(clone.resolve("pom.xml"), "spotless-maven-plugin\n2.0\n</java>\n");
        assertThat(ci("format").calls()).startsWith("mvn -B spotless:check -Dformat.since=NONE");
    }

    @Test
    void a_release_runs_all_stages_and_then_the_heavy_tests_whose_exit_code_it_takes() throws Exception {
        environment.put("HOOK", "case $call in heavy*) exit 2 ;; esac");

        Ran ran = run(List.of("bash", ".ci/release", "--workers", "4"));

        assertThat(ran.calls()).endsWith("heavy --workers 4");
        assertThat(ran.calls().subList(0, ran.calls().size() - 1)).containsExactlyInAnyOrderElementsOf(calls(GROUPS));
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void the_costliest_tests_of_this_build_are_printed_by_tag_and_fail_nothing() throws Exception {
        shell("mkdir -p m/target/cpu-times && printf '9000\\t1\\t\\tDeleted#a\\n' >m/target/cpu-times/Deleted.tsv");
        environment.put(
                "HOOK",
                "printf '600\\t700\\t\\tA#computes\\n3000\\t2000\\tmedium\\tA#tagged\\n100\\t20000\\t\\tA#waits\\n'"
                        + " >m/target/cpu-times/A.tsv");

        Ran ran = ci("build");

        assertThat(ran.exit()).isZero();
        assertThat(ran.printed().lines().filter(line -> !line.startsWith("ci: ")))
                .containsExactly(
                        "   3.0 s CPU    2.0 s wall  medium  A#tagged",
                        "   0.1 s CPU   20.0 s wall  quick  A#waits",
                        "   0.6 s CPU    0.7 s wall  quick  A#computes");
    }

    @Test
    void help_the_list_and_wrong_usage_run_nothing() throws Exception {
        Ran help = ci("build", "--help");
        Ran list = ci("--list");

        assertThat(help.printed()).startsWith("Usage: .ci/run ");
        assertThat(list.printed().lines().map(line -> line.split("  ")[0]))
                .containsExactly(
                        "For each change:",
                        "format",
                        "previous",
                        "build",
                        "catalogue",
                        "",
                        "Also for a release:",
                        "lint",
                        "transcripts",
                        "neighbours",
                        "adoption",
                        "manual",
                        "jdk",
                        "slow");
        assertThat(List.of(help, list, run(List.of("bash", ".ci/release", "--help"))))
                .allMatch(ran -> ran.exit() == 0 && ran.calls().isEmpty());
        assertThat(ci("format", "biuld"))
                .isEqualTo(new Ran(
                        3,
                        "error: 'biuld' is neither an option nor a stage; the stages are format, previous, build,"
                                + " catalogue, lint, transcripts, neighbours, adoption, manual, jdk, slow\n",
                        List.of()));
    }

    private static void standIn(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, STAND_IN).toFile().setExecutable(true))
                .isTrue();
    }

    private Ran failingAt(String call) throws Exception {
        environment.put("HOOK", "[ \"$call\" != '" + call + "' ]");
        Ran ran = run(List.of("bash", ".ci/release"));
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
        builder.environment().put("TMPDIR", home.toString());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ran(process.waitFor(), printed, Files.readAllLines(calls));
    }
}
