package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.verify.Decided;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptionTest {
    /** However slow the machine is at the moment. */
    private static final List<String> PATIENT = List.of("-Dearshot.patience.millis=600000");

    @TempDir
    Path folder;

    @Test
    void work_that_ends_by_itself_is_not_cancelled() throws InterruptedException {
        List<String> cancelled = new ArrayList<>();

        assertThat(Interruption.possible(() -> cancelled.add("one"), () -> "done"))
                .isEqualTo("done");
        assertThatThrownBy(() -> Interruption.possible(() -> cancelled.add("two"), () -> {
                    throw new IllegalStateException("broken");
                }))
                .hasMessage("broken");
        assertThat(cancelled).isEmpty();
    }

    /** Is interrupted at its work, and then lets the process end only when the main thread can get no further. */
    static final class Interrupted {
        public static void main(String[] args) throws Exception {
            Thread main = Thread.currentThread();
            CountDownLatch cancelled = new CountDownLatch(1);
            AtomicBoolean printed = new AtomicBoolean();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                while (!printed.get() || main.getState() == Thread.State.RUNNABLE) {
                    Thread.yield();
                }
            }));
            Interruption.told(
                    cancelled::countDown,
                    () -> {
                        System.out.print('>');
                        System.out.flush();
                        cancelled.await();
                        return "partial";
                    },
                    result -> {
                        System.out.println(result);
                        printed.set(true);
                    });
            System.out.println("went on to an exit code of its own");
        }
    }

    @Test
    void a_command_does_not_go_on_after_its_partial_result() throws Exception {
        ProcessBuilder builder = builder();
        builder.command().set(builder.command().size() - 1, Interrupted.class.getName());
        Process process = builder.start();
        assertThat(process.getInputStream().read()).isEqualTo('>');

        process.toHandle().destroy();

        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(process.getInputStream()).hasContent("partial");
    }

    @Tag("medium")
    @Test
    void a_verification_ends_with_the_process_and_tells_which_obligations_were_decided() throws Exception {
        assertThat(interruptedSaying(
                        "interrupted: LastVoting has no verdict; [0-9]+ obligations? decided\n",
                        "verify",
                        "LastVoting",
                        "--no-cache"))
                .isEmpty();
    }

    @Tag("slow")
    @Test
    void what_a_verification_has_decided_is_there_however_it_ends() throws Exception {
        Ran.in(folder, "verify", "OneThirdRule", "--out", "kept");
        Files.deleteIfExists(folder.resolve("kept").resolve(Decided.FILE));
        assertThat(folder.resolve("kept/earshot.txt")).exists();
        Process process = builder("verify", "TwoPhaseCommit", "--no-cache", "--out", "kept")
                .redirectOutput(folder.resolve("out").toFile())
                .start();
        Path decided = folder.resolve("kept").resolve(Decided.FILE);
        // how far it is is shown again and again
        while (process.getErrorStream().read() >= 0 && !(Files.exists(decided) && Files.size(decided) > 0)) {
            assertThat(process.isAlive()).isTrue();
        }

        process.destroyForcibly().waitFor();

        assertThat(Files.readAllLines(decided).get(0))
                .matches("\\{\"protocol\":\"TwoPhaseCommit\",\"claim\":\".*\",\"obligation\":\".*\","
                        + "\"where\":\"TwoPhaseCommit.java.*\",\"strength\":\"PROVED for all n\",\"good\":true}");
        assertThat(folder.resolve("kept/earshot.txt")).doesNotExist();
    }

    @Tag("medium")
    @Test
    void an_exploration_ends_with_the_process_and_tells_what_it_saw() throws Exception {
        assertThat(interruptedSaying(PATIENT, "", "explore", "LastVoting", "--n", "3"))
                .containsPattern("  undecided: cancelled: [0-9,]+ states seen, [0-9,]+ of them not followed")
                .contains("RESULT holds=0 not_refuted=0 refuted=0 ");
    }

    @Tag("medium")
    @Test
    void an_experiment_ends_with_the_process_and_says_what_is_kept() throws Exception {
        String[] command = {
            "experiment",
            "--set",
            "protocol=LastVoting",
            "--set",
            "loss=0,0.2",
            "--set=rules=default",
            "--set=warm-up=none",
            "--set",
            "repetitions=100000",
            "--out",
            "kept"
        };

        Files.writeString(
                Files.createDirectories(folder.resolve("kept")).resolve("report.html"),
                "<title>earlier · Earshot</title>");

        assertThat(interruptedSaying(
                        "interrupted; the runs that were done are kept in .*kept, and the same command resumes the rest;"
                                + " the report there is of an earlier run",
                        command))
                .isEmpty();

        assertThat(folder.resolve("kept/runs.log")).isNotEmptyFile();
        assertThat(folder.resolve("kept/runs.csv")).doesNotExist();
    }

    @Tag("slow")
    @Test
    void samples_runs_and_simulated_runs_end_with_the_process_and_tell_what_was_found() throws Exception {
        String said = "interrupted; the results are partial";

        assertThat(interruptedSaying(PATIENT, said, "sample", "LastVoting", "--n", "4", "--rounds", "2000000000"))
                .containsPattern("SAMPLED [0-9]+ rounds in [0-9]+ runs ")
                .containsPattern("RESULT held=[0-9]+ refuted=0 .* runs=[0-9]+\n$");
        assertThat(interruptedSaying(
                        PATIENT,
                        said,
                        "simulate",
                        "LastVoting",
                        "--n",
                        "3",
                        "--inputs",
                        "0,1,2",
                        "--runs",
                        "100000000"))
                .containsPattern("RESULT runs=([0-9]+) decided=\\1 undecided=0 refuted=0 ");
        assertThat(interruptedSaying(
                        PATIENT,
                        said,
                        "run",
                        "LastVoting",
                        "--n",
                        "3",
                        "--inputs",
                        "0,1,2",
                        "--instances",
                        "100000000"))
                .containsPattern("RESULT instances=100000000 decided=[0-9]+ undecided=[0-9]+ refuted=0 ");
    }

    @Tag("slow")
    @Test
    void code_that_ends_the_process_gives_no_answer() throws Exception {
        String classes = Tutorial.compiled(
                folder, "MajorityVote", "public void update\\(Mailbox<.*> in\\) \\{", "$0 System.exit(0);");

        for (String command : List.of("sample", "simulate", "run")) {
            Process process = builder(command, "tutorial.MajorityVote", "--n", "3", "--classpath", classes)
                    .redirectOutput(folder.resolve("out").toFile())
                    .start();

            assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                    .as(command)
                    .containsPattern(
                            "error: the code at MajorityVote.java:[0-9]+ exited the JVM; throw an exception instead\n");
            assertThat(process.waitFor()).as(command).isEqualTo(3);
        }
    }

    private static final String VERIFY = "verify --all --no-cache";
    private static final String EXPLORE = "explore LastVoting --n 7 --no-reduction --rounds 1000";
    private static final String RUN = "run LastVoting --n 3 --inputs 0,1,2 --instances 100000000";
    private static final String SIMULATE = "simulate LastVoting --n 3 --inputs 0,1,2 --runs 100000000";
    private static final String SAMPLE = "sample LastVoting --n 4 --rounds 2000000000";
    private static final String EXPERIMENT = "experiment --set protocol=LastVoting --set repetitions=10000000";

    /** The solver takes a few seconds to start; the other commands are at work sooner. */
    @Tag("slow")
    @Test
    void ctrl_c_at_a_random_moment_ends_every_command_that_takes_long() throws Exception {
        pressCtrlC(1, 4_000, VERIFY);
        pressCtrlC(1, 1_000, EXPLORE, RUN, SIMULATE, SAMPLE, EXPERIMENT);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_verify() throws Exception {
        pressCtrlC(25, 9_000, VERIFY);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_explore() throws Exception {
        pressCtrlC(25, 3_000, EXPLORE);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_run() throws Exception {
        pressCtrlC(25, 3_000, RUN);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_simulate() throws Exception {
        pressCtrlC(25, 3_000, SIMULATE);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_sample() throws Exception {
        pressCtrlC(25, 3_000, SAMPLE);
    }

    @Test
    @Tag("heavy")
    void ctrl_c_at_many_random_moments_ends_experiment() throws Exception {
        pressCtrlC(25, 3_000, EXPERIMENT);
    }

    /** Neither ignored nor a crash: the native solver has a handler of its own, which must not be there. */
    private void pressCtrlC(int times, int mostMillis, String... commands) throws Exception {
        assumeThat(ctrlCIsIgnored())
                .as("Ctrl-C is ignored by whatever started these tests, as in the background of a shell")
                .isFalse();
        SplittableRandom random = new SplittableRandom(times);
        for (int i = 0; i < times; i++) {
            for (String command : commands) {
                int millis = random.nextInt(mostMillis);
                Process process = booted(command);
                String when = command + ", interrupted after " + millis + " ms, try " + i;
                assertThat(process.waitFor(millis, TimeUnit.MILLISECONDS))
                        .as(when)
                        .isFalse();
                interrupt(process);

                assertThat(process.waitFor()).as(when).isEqualTo(130);
                assertThat(Files.readString(folder.resolve("out"))).as(when).doesNotContain("rror");
                assertThat(folder.toFile().list()).as(when).noneMatch(name -> name.startsWith("hs_err"));
            }
        }
    }

    /** Waits until Earshot's code runs: a JVM that is interrupted while it boots can exit with 1, whatever its program. */
    private Process booted(String command) throws Exception {
        Path loaded = Files.writeString(folder.resolve("loaded"), "");
        ProcessBuilder builder = builder(command.split(" "))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile());
        builder.command().add(1, "-Xlog:class+load:file=" + loaded + "::filecount=0");
        Process process = builder.start();
        while (process.isAlive() && !Files.readString(loaded).contains(Shell.class.getName() + " ")) {
            process.waitFor(10, TimeUnit.MILLISECONDS);
        }
        return process;
    }

    /** Whether this process ignores Ctrl-C, which whatever it starts does then too. */
    private static boolean ctrlCIsIgnored() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("SigIgn:"))
                        .anyMatch(line ->
                                (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 2) != 0);
    }

    private static void interrupt(Process process) throws Exception {
        new ProcessBuilder("kill", "-INT", Long.toString(process.pid())).start().waitFor();
    }

    /** Ends a process of the command when it has shown how far it is, and gives what it printed. */
    private String interruptedSaying(String said, String... command) throws Exception {
        return interruptedSaying(List.of(), said, command);
    }

    private String interruptedSaying(List<String> options, String said, String... command) throws Exception {
        ProcessBuilder patient =
                builder(command).redirectOutput(folder.resolve("out").toFile());
        patient.command().addAll(1, options);
        Process process = patient.start();
        // how far it is, perhaps after warnings of the JVM: something is done, and the rest is being worked on
        int shown = process.getErrorStream().read();
        while (shown != '\r' && shown >= 0) {
            shown = process.getErrorStream().read();
        }

        process.toHandle().destroy();

        assertThat(shown).isEqualTo('\r');
        // as a shell reports SIGTERM
        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .doesNotContain("error")
                .containsPattern(said);
        return Files.readString(folder.resolve("out"));
    }

    private ProcessBuilder builder(String... command) {
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dearshot.err.terminal=true",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.earshot.cli.Main"));
        line.addAll(List.of(command));
        ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile());
        builder.environment().put("TERM", "xterm");
        return builder;
    }
}
