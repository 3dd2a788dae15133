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
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
            [ "$1" != --commit ] || exec echo release
            echo "$call" >>"$HOME/calls"
            [ "$call" != previous-release ] || echo previous.jar
            eval "$HOOK"
            """;

    private static final String MODULES = "<module>a</module>\n<module>b</module>\n<module>maven/a</module>\n";
    private static final String PROOFS = "CatalogProofTest#last_voting_and_one_third_rule_are_proved_for_every_n";
    private static final String FORMAT = "mvn -B spotless:check -Dformat.since=release";
    private static final String BUILD = "medium since release after previous.jar mvn -B verify";
    private static final String PACKAGE = "mvn -B -q -Parchive -DskipTests package";
    private static final String CATALOGUE =
            "mvn -B -Pheavy -Dgroups=catalogue & !heavy -pl protocols,replicated-log -am verify";
    private static final String LINT = "mvn -B -Pmedium -Darchive.phase=none -Dtest=LintTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -pl maven/lint -am verify";
    private static final String TRANSCRIPTS = "mvn -B -Pheavy -Dgroups=transcripts -pl cli -am verify";
    private static final String SLOW =
            "after previous.jar mvn -B -Pheavy -Dgroups=slow & !catalogue & !heavy & !tlc verify";
    private static final String JDK = "mvn -B on a newer JDK";

    /** The calls of each group of stages. */
    private static final List<List<String>> GROUPS = List.of(
            List.of(FORMAT, "lint-scripts", "previous-release"),
            List.of("previous-release", BUILD),
            List.of(CATALOGUE),
            List.of(FORMAT, LINT),
            List.of(TRANSCRIPTS),
            List.of("neighbours", "builds surefire_2_22 surefire_3_5", "manual", JDK),
            List.of("previous-release", SLOW),
            List.of("mvn -B -Pheavy -Dgroups=tlc -pl cli -am verify"));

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
        Files.writeString(clone.resolve("pom.xml"), MODULES + "spotless-maven-plugin\n1.0\n</java>\n");
        for (String test : List.of(
                "a/src/test/java/a/ATest",
                "b/src/test/java/b/BTest",
                "b/src/test/java/b/in/TestB",
                "b/src/test/java/b/Toy",
                "maven/a/src/test/java/m/MTest")) {
            shell("mkdir -p $(dirname %1$s) && touch %1$s.java".formatted(test));
        }
        shell("git init -b main && git config user.name test && git config user.email test@example.org");
        shell("git add . && git commit -m first && git tag release");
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
    void changed_tests_the_modules_that_differ_from_the_merge_base_and_proves_two_algorithms() throws Exception {
        shell("git switch -c topic && git switch main && touch a/later && git add . && git commit -m later");
        shell("git switch topic && touch CHANGELOG.md");
        assertChanged("protocols", PROOFS);

        shell("touch b/second && git add . && git commit -m second");
        assertChanged("protocols,b", "b/BTest.java", "b/in/TestB.java", PROOFS);

        shell("touch maven/a/untracked");
        assertChanged("protocols,b,maven/a", "b/BTest.java", "b/in/TestB.java", "m/MTest.java", PROOFS);
        assertThat(ci("changed", "--base", "HEAD").calls())
                .singleElement()
                .asString()
                .contains(" protocols,maven/a ");

        shell("echo other >>pom.xml");
        assertChanged(
                "protocols,a,b,maven/a", "a/ATest.java", "b/BTest.java", "b/in/TestB.java", "m/MTest.java", PROOFS);

        environment.put("HOOK", "false");
        assertThat(ci("changed").exit()).isEqualTo(1);
    }

    private void assertChanged(String modules, String... tests) throws Exception {
        Ran ran = ci("changed");

        assertThat(ran.exit()).as(ran.printed()).isZero();
        assertThat(ran.calls())
                .singleElement()
                .asString()
                .contains(" mvn -B -Pmedium -Darchive.phase=none -Dsurefire.includesFile=")
                .endsWith(" -pl " + modules + " -am verify");
        assertThat(Files.readAllLines(clone.resolve("target/tests.txt"))).containsExactly(tests);
    }

    @Test
    void the_proofs_that_changed_names_exist() {
        assertThat(Path.of("../protocols/src/test/java/dev/earshot/protocols/CatalogProofTest.java"))
                .content()
                .contains("void " + PROOFS.substring(PROOFS.indexOf('#') + 1) + "(");
    }

    @Test
    void a_branch_is_linted_since_its_merge_base_and_main_since_the_release_if_that_fits() throws Exception {
        shell("touch a/src/test/java/a/Second.java && git add . && git commit -m second && git tag second");
        assertLintedSince("release");

        shell("git switch -c topic && touch a/src/test/java/a/Third.java && git add . && git commit -m third");
        assertLintedSince(commit("second"));

        shell("git switch main && for i in $(seq 600); do echo $i >b/src/test/java/b/M$i.java; done");
        shell("git add . && git commit -m many");
        assertLintedSince(commit("second"));

        shell(
                "for i in $(seq 601); do echo more >>b/src/test/java/b/M$i.java; done && git add . && git commit -m more");
        assertLintedSince(commit("HEAD^"));
        assertThat(ci("build", "--base", "second").calls()).contains(BUILD.replace("release", commit("second")));
    }

    @Test
    void on_main_all_that_is_not_pushed_is_linted_even_if_it_does_not_fit() throws Exception {
        shell("git update-ref refs/remotes/origin/main HEAD");
        shell("for i in $(seq 601); do echo $i >b/src/test/java/b/M$i.java; done && git add . && git commit -m many");
        shell("git commit --allow-empty -m last");

        assertLintedSince("release");
    }

    private String commit(String name) throws Exception {
        return run(List.of("git", "rev-parse", name)).printed().strip();
    }

    private void assertLintedSince(String commit) throws Exception {
        assertThat(ci("format", "build").calls())
                .contains(FORMAT.replace("release", commit), BUILD.replace("release", commit));
    }

    @Test
    void the_slices_of_the_build_have_each_test_class_once() throws Exception {
        List<String> tests = new ArrayList<>();
        for (String slice : List.of("0/3", "1/3", "2/3")) {
            assertThat(ci("build", "--slice", slice).calls()).last().asString().contains("includesFile=");
            tests.addAll(Files.readAllLines(clone.resolve("target/tests.txt")));
        }

        assertThat(tests).containsExactlyInAnyOrder("a/ATest.java", "b/BTest.java", "b/in/TestB.java", "m/MTest.java");
        assertThat(ci("build", "--slice", "3/3"))
                .isEqualTo(new Ran(3, "error: --slice is '3/3'; write i/k with 0 <= i < k < 100\n", List.of()));
        assertThat(ci("--base", "nowhere"))
                .isEqualTo(new Ran(
                        3, "error: --base is 'nowhere'; name a branch or a commit of this history\n", List.of()));
    }

    /** The stage build makes the previous release itself. */
    @Test
    void the_jobs_of_the_workflow_have_every_stage_and_every_slice() throws Exception {
        String workflow = Files.readString(Path.of("../.github/workflows/ci.yml"));
        List<String> stages = ci("--list")
                .printed()
                .lines()
                .filter(line -> line.contains("  "))
                .map(line -> line.split(" ")[0])
                .toList();

        assertThat(stages)
                .filteredOn(stage -> !workflow.matches("(?s).*- \\.ci/run[a-z ]* " + stage + "\\s.*"))
                .containsExactly("changed", "previous");
        for (String command : List.of("run build", "heavy --workers 4")) {
            List<String> slices = Pattern.compile(command + " --slice (\\S+)")
                    .matcher(workflow)
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertThat(slices)
                    .isNotEmpty()
                    .isEqualTo(IntStream.range(0, slices.size())
                            .mapToObj(i -> i + "/" + slices.size())
                            .toList());
        }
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
                        "On request:",
                        "changed",
                        "tools",
                        "",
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
                        "slow",
                        "tlc");
        assertThat(List.of(help, list, run(List.of("bash", ".ci/release", "--help"))))
                .allMatch(ran -> ran.exit() == 0 && ran.calls().isEmpty());
        assertThat(ci("format", "biuld"))
                .isEqualTo(new Ran(
                        3,
                        "error: 'biuld' is neither an option nor a stage; the stages are changed, tools, format, previous, build,"
                                + " catalogue, lint, transcripts, neighbours, adoption, manual, jdk, slow, tlc\n",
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
        builder.environment().put("EARSHOT_TLC", "tla2tools.jar");
        builder.environment().putAll(environment);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ran(process.waitFor(), printed, Files.readAllLines(calls));
    }
}
