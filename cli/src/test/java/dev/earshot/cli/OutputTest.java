package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.verify.Decided;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What cannot be written is no success, wherever it was to go. */
class OutputTest {
    private static final String UNWRITTEN =
            "error: the output is incomplete, because the disk is full or the pipe was closed;" + " the exit code is ";

    @TempDir
    Path folder;

    /** A disk on which there is room for so many bytes. */
    private static OutputStream full(int room) {
        return new OutputStream() {
            private int left = room;

            @Override
            public void write(int b) throws IOException {
                if (left-- <= 0) {
                    throw new IOException("No space left on device");
                }
            }
        };
    }

    private Ran ran(int room, String... args) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                folder,
                folder,
                new PrintStream(full(room), true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        int exit = Shell.run(console, args);
        return new Ran(exit, "", err.toString(StandardCharsets.UTF_8), "");
    }

    @Tag("medium")
    @Test
    void output_that_nobody_can_read_is_no_success_of_any_command() {
        for (List<String> command : List.of(
                List.of("list"),
                List.of("--help"),
                List.of("--version"),
                List.of("completion"),
                List.of("list", "--format", "json"),
                List.of("sample", "OneThirdRule", "--n", "3", "--rounds", "100", "--seed", "1"),
                List.of("run", "OneThirdRule", "--n", "3", "--inputs", "1,1,1"))) {
            for (int room : new int[] {0, 10}) {
                Ran ran = ran(room, command.toArray(String[]::new));

                assertThat(ran.err()).as(command + " " + room).isEqualTo(UNWRITTEN + "3\n");
                assertThat(ran.exit()).as(command + " " + room).isEqualTo(3);
            }
        }
        assertThat(ran(1_000_000, "list").exit()).isZero();
    }

    @Test
    void a_refutation_stays_one_though_it_cannot_be_read() {
        Ran ran = ran(10, "sample", "FloodMin", "-P", "f=1", "--n", "3", "--under", "arbitrary");

        assertThat(ran.err()).isEqualTo(UNWRITTEN + "1\n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void a_full_disk_is_noticed_by_a_process_too() throws Exception {
        Path device = Path.of("/dev/full");
        assumeTrue(Files.exists(device), "SKIPPED: there is no /dev/full, so nothing was written to a full disk");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.earshot.cli.Main",
                        "list")
                .redirectOutput(device.toFile())
                .start();

        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .endsWith(UNWRITTEN + "3\n");
        assertThat(process.waitFor()).isEqualTo(3);
    }

    private static final List<List<String>> WRITING = List.of(
            List.of("verify", "TwoPhaseCommit", "--cases", "1", "--out"),
            List.of("explore", "TwoPhaseCommit", "--n", "2", "--out"),
            List.of("verify", "TwoPhaseCommit", "--evidence"),
            List.of("sample", "OneThirdRule", "--n", "3", "--rounds", "10", "--out"),
            List.of("run", "OneThirdRule", "--n", "3", "--inputs", "1,1,1", "--out"),
            List.of("simulate", "OneThirdRule", "--n", "3", "--inputs", "1,1,1", "--out"),
            List.of("experiment", "--set", "protocol=OneThirdRule", "--set", "repetitions=2", "--out"));

    private Ran writing(List<String> command, String out) {
        String[] args = new String[command.size() + 1];
        command.toArray(args);
        args[command.size()] = out;
        return Ran.in(folder, args);
    }

    @Test
    void a_folder_that_cannot_be_used_is_refused_before_anything_is_done() throws IOException {
        Files.writeString(folder.resolve("file"), "");

        for (List<String> command : WRITING) {
            Ran ran = writing(command, "file");

            assertThat(ran.err())
                    .as(command.toString())
                    .isEqualTo("error: output cannot be written to 'file': a file is in the way of a folder;"
                            + " name another folder with " + command.get(command.size() - 1) + "\n");
            assertThat(ran.out()).as(command.toString()).isEmpty();
            assertThat(ran.exit()).as(command.toString()).isEqualTo(3);
        }
    }

    @Tag("medium")
    @Test
    void what_is_decided_and_cannot_be_written_is_no_success_and_no_error_of_earshot() throws IOException {
        Path device = Path.of("/dev/full");
        assumeTrue(Files.exists(device), "SKIPPED: there is no /dev/full, so nothing was written to a full disk");
        Files.createDirectories(folder.resolve("full"));
        Files.createSymbolicLink(folder.resolve("full").resolve(Decided.FILE), device);

        Ran ran = Ran.in(folder, "verify", "TwoPhaseCommit", "--cases", "1", "--out", "full");

        assertThat(ran.err()).startsWith("error: what is decided cannot be written to 'full': ");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void a_folder_that_this_command_writes_to_is_refused_to_another_process() throws Exception {
        Console console = Console.ofProcess(Map.of());
        try (Folders folders = console.folders()) {
            folders.take(console, folder.resolve("out"), "--out");

            Process other = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Main.class.getName(),
                            "verify",
                            "TwoPhaseCommit",
                            "--out",
                            "out")
                    .directory(folder.toFile())
                    .start();

            assertThat(new String(other.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("error: another earshot command is writing to 'out'; ");
            assertThat(other.waitFor()).isEqualTo(3);
        }
    }

    @Test
    void a_folder_that_another_command_writes_to_is_refused_until_that_has_ended() throws IOException {
        Files.createDirectories(folder.resolve("out"));
        try (FileChannel other = FileChannel.open(
                folder.resolve("out/.earshot.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(other.lock()).isNotNull();
            for (List<String> command : WRITING) {
                Ran ran = writing(command, "out");

                assertThat(ran.err())
                        .as(command.toString())
                        .isEqualTo("error: another earshot command is writing to 'out';"
                                + " wait for it to end, or name another folder with " + command.get(command.size() - 1)
                                + "\n");
                assertThat(ran.exit()).as(command.toString()).isEqualTo(3);
            }
        }
        List<String> sample = WRITING.get(3);
        assertThat(writing(sample, "out").exit()).isNotEqualTo(3);
        assertThat(folder.resolve("out/.earshot.lock")).doesNotExist();
        assertThat(writing(sample, "out").exit()).isNotEqualTo(3);
    }

    @Test
    void results_that_cannot_be_written_are_bad_input_and_no_error_of_ours() throws IOException {
        List<String> experiment = WRITING.get(6);
        Files.createDirectories(folder.resolve("out/plots"));
        Files.createDirectories(folder.resolve("out/report.html/in the way"));

        Ran ran = writing(experiment, "out");

        assertThat(ran.err())
                .startsWith("error: the report cannot be written to " + folder.resolve("out") + ": ")
                .endsWith("; name another folder with --out\n")
                .hasLineCount(1);
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void names_of_files_differ_in_more_than_case() {
        RunFiles files = new RunFiles("verify", null, null, new ClassPathOption());

        assertThat(List.of(
                        files.unused("Rule-Agreement.itf.json"),
                        files.unused("Rule-agreement.itf.json"),
                        files.unused("Rule-AGREEMENT.itf.json")))
                .containsExactly("Rule-Agreement.itf.json", "Rule-agreement-2.itf.json", "Rule-AGREEMENT-3.itf.json");
    }
}
