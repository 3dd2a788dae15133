package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.assertRefused;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.start;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.options.GroupFileOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Commands on source files, which they compile. */
class SourceFilesTest {
    @TempDir
    Path folder;

    private Path write(String file, String text) throws IOException {
        return StillSource.write(folder.resolve(file), text);
    }

    private Ran run(String line) {
        return Ran.in(folder, line.split(" "));
    }

    @Test
    void a_source_is_refuted_and_its_run_is_replayed_as_printed() throws IOException {
        write("my votes/Still.java", text("Still", "2"));

        Ran verified = Ran.in(folder, "verify", "my votes/Still.java");

        assertExit(1, verified);
        String file = "target/earshot/verify-Still-x-is-1.itf.json";
        assertThat(verified.out())
                .contains(
                        "replay:  ./earshot replay " + file + " 'my votes/Still.java'\n",
                        "view:    ./earshot ui " + file + " 'my votes/Still.java'\n",
                        "spec.invariant(\"x is 1\"");
        assertThat(Ran.in(folder, "replay", file, "my votes/Still.java").out())
                .contains(" from my votes/Still.java\n")
                .endsWith(" same=true\n");
        assertThat(folder.resolve("my votes").toFile().list()).containsExactly("Still.java");
    }

    @Tag("medium")
    @Test
    void every_command_on_a_protocol_takes_a_source() throws IOException {
        write("Still.java", text("Still", "1"));

        for (String command :
                List.of("verify", "show", "explain", "infer", "explore --n 2", "simulate --n 2", "run --n 2")) {
            Ran ran = run(command + " Still.java");

            assertExit(0, ran);
            assertThat(ran.out()).contains("Still");
        }
        // these need parameters or consensus, and say so of the compiled class
        Javac.compiled(folder, "own.Still", text("Still", "1"));
        for (String command : List.of("thresholds", "sweep -P f=1..2", "log experiment")) {
            assertThat(run(command + " Still.java").both())
                    .isEqualTo(run(command + " own.Still -cp classes").both());
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "flat/Still.java, flat/Start.java, own",
        "src/own/Still.java, src/own/Start.java, own",
        "src/own/Still.java, src/other/deep/Start.java, other.deep"
    })
    void an_edit_of_a_used_source_counts_though_its_size_and_time_stay(String main, String used, String packageName)
            throws IOException {
        Path still = write(main, text("Still", packageName + ".Start.X"));
        Files.writeString(still.resolveSibling("Unused.java"), "package own; this is no Java");
        Path start = write(used, start(packageName, "1"));
        FileTime time = Files.getLastModifiedTime(start);
        assertExit(0, sample(folder, main));

        Files.setLastModifiedTime(write(used, start(packageName, "2")), time);
        assertExit(1, sample(folder, main));

        Files.delete(start);
        assertExit(3, sample(folder, main));
    }

    @Tag("medium")
    @Test
    void a_changed_library_counts_and_a_new_source_hides_it() throws IOException {
        write("a/Still.java", text("Still", "Start.X"));
        Javac.compiled(folder, "own.Start", start("own", "1"));
        assertExit(0, sample(folder, "a/Still.java", "-cp", "classes"));

        Javac.compiled(folder, "own.Start", start("own", "2"));
        assertExit(1, sample(folder, "a/Still.java", "-cp", "classes"));

        Files.setLastModifiedTime(write("a/Start.java", start("own", "1")), FileTime.fromMillis(0));
        assertExit(0, sample(folder, "a/Still.java", "-cp", "classes"));
    }

    @Tag("medium")
    @Test
    void the_cache_has_debug_information_is_repaired_and_drops_what_is_long_unused() throws IOException {
        write("Still.java", text("Still", "1"));
        Path unused = write("target/caches/classes/old/A.class", "").getParent();
        Files.setLastModifiedTime(unused, FileTime.fromMillis(0));
        sample(folder, "Still.java");
        assertThat(unused).doesNotExist();
        assertThat(cached("Still.class")).content(StandardCharsets.ISO_8859_1).contains("LocalVariableTable");

        Object index = Files.getAttribute(cached(".index"), "fileKey");
        sample(folder, "Still.java");
        assertThat(Files.getAttribute(cached(".index"), "fileKey"))
                .as("compiling replaces the index")
                .isEqualTo(index);

        for (String file : List.of("Still.class", ".index")) {
            Files.writeString(cached(file), "damaged");
            assertExit(0, sample(folder, "Still.java"));
        }
    }

    private Path cached(String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("target/caches/classes"))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void a_cache_that_cannot_be_written_is_done_without() throws IOException {
        write("Still.java", text("Still", "1"));
        write("target/caches", "in the way");

        assertExit(0, sample(folder, "Still.java"));
    }

    @Test
    void a_source_on_which_the_compiler_fails_gives_no_stack_trace() throws IOException {
        write("Still.java", text("Still", "(".repeat(200_000) + "1" + ")".repeat(200_000)));

        Ran ran = run("verify Still.java");

        assertThat(ran.err()).contains("StackOverflowError").doesNotContain("\tat ");
        assertExit(3, ran);
    }

    @Test
    void the_caches_copy_of_a_source_is_not_taken_for_the_users() throws IOException {
        write("own/Still.java", text("Still", "1"));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Console console = new Console(
                folder, folder.resolve("cache"), both, both, false, false, false, System::nanoTime, new Folders());

        assertThat(Shell.run(console, "show", "own/Still.java")).isZero();
        Shell.run(console, "show", "Still");

        assertThat(printed.toString(StandardCharsets.UTF_8)).endsWith("name its source instead: own/Still.java\n");
    }

    @Test
    void errors_are_shown_as_javac_shows_them() throws IOException {
        write("own/Still.java", text("Still", "true"));

        Ran ran = run("verify own/Still.java");

        assertThat(ran.both()).isEqualTo("""
                own/Still.java:9: error: incompatible types: boolean cannot be converted to int
                    protected void init(Boolean input) { x = true; }
                                                             ^
                1 error
                """);
        assertExit(3, ran);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void a_file_from_windows_is_read(String charset, boolean hasMark) throws IOException {
        String source = (hasMark ? "\uFEFF" : "") + "/* package a; */ // é\n" + text("Still", "'é' - 232");
        Files.writeString(folder.resolve("Still (1).JAVA"), source.replace("\n", "\r\n"), Charset.forName(charset));

        assertExit(0, sample(folder, "Still (1).JAVA"));
    }

    @Test
    void a_source_without_a_package_may_import_slf4j_and_have_a_name_of_the_catalogue() throws IOException {
        write("Paxos.java", text("Paxos", "2").replace("package own;", "import org.slf4j.Logger;"));

        assertExit(1, sample(folder, "Paxos.java"));
        for (String name : List.of("Paxos", "paxos")) {
            assertRefused(
                    "'" + name + "' may mean your source or the algorithm of the catalogue; name Paxos.java or"
                            + " dev.earshot.protocols.consensus.Paxos",
                    sample(folder, name));
        }
        assertThat(sample(folder, "dev.earshot.protocols.consensus.Paxos").out())
                .contains(" from the catalogue");
    }

    @Tag("medium")
    @Test
    void a_file_with_no_protocol_or_with_several_says_so() throws IOException {
        write("Start.java", start("own", "1"));
        write("Both.java", text("Still", "1") + "class Other extends Still {}");
        write("Large.java", " ".repeat((4 << 20) + 1));

        assertRefused(
                "'Start.java' has no algorithm; name a file with a concrete subclass of RoundProcess",
                sample(folder, "Start.java"));
        assertRefused(
                "'Both.java' has 2 algorithms: own.Other, own.Still; name one, as in own.Other --classpath Both.java",
                sample(folder, "Both.java"));
        assertExit(0, sample(folder, "own.Other", "--classpath", "Both.java"));
        assertRefused("there is no compiled class 'Both'; name its source instead: Both.java", sample(folder, "Both"));
        assertRefused(
                "'" + folder.toRealPath().resolve("Large.java") + "' has more than 4 MiB, which is the limit",
                sample(folder, "Large.java"));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"b/Two.java", "b/Start.java"})
    void a_source_never_gets_the_helper_of_another_folder(String other) throws IOException {
        write("a/One.java", text("One", "Start.X"));
        write("b/Two.java", text("Two", "Start.X"));
        Path first = write("a/Start.java", start("own", "1")).toRealPath();
        Path second = write("b/Start.java", start("own", "2")).toRealPath();

        assertRefused(
                "both '" + first + "' and '" + second
                        + "' declare own.Start; give each folder its own package, or its own command",
                run("verify a/One.java " + other));
    }

    @Test
    void a_copy_of_a_class_that_earshot_would_load_itself_is_refused() throws IOException {
        write("SlotPaxos.java", text("SlotPaxos", "2").replace("package own", "package dev.earshot.log.protocol"));

        assertRefused(
                "the sources declare dev.earshot.log.protocol.SlotPaxos, which is part of Earshot and cannot be replaced; move the copy to a package of your own",
                run("verify SlotPaxos.java"));
    }

    @Test
    void claims_in_a_file_that_nothing_uses_are_not_passed_over() throws IOException {
        write("Still.java", text("Still", "1"));
        write("Backup.java", text("Still", "2"));
        write("More.java", """
                package own;
                import dev.earshot.specs.*;
                class More implements Specification<Still> {
                    public void specify(Spec<Still> spec) { spec.invariant("x is 2", g -> g.forAll(p -> p.x == 2)); }
                }
                """);

        Ran ran = run("verify Still.java");

        assertThat(ran.err()).contains("own.More.specify (More.java:4) has stated nothing");
        assertExit(3, ran);
    }

    @Tag("medium")
    @Test
    void a_study_names_a_source_beside_it() throws IOException {
        write("study (1)/Still.java", text("Still", "1"));
        write("Still.java", text("Still", "1"));
        write("study (1)/a.yaml", "protocol: Still.java\nn: 3\nrepetitions: 2\n");

        Ran ran = Ran.in(folder, "experiment", "study (1)/a.yaml");

        assertExit(0, ran);
        assertThat(ran.out()).contains(" from study (1)/Still.java");
    }

    @Tag("medium")
    @Test
    void a_group_file_names_a_source_beside_it() throws IOException {
        write("group/Still.java", text("Still", "1"));
        write("group/a.conf", """
                name = still
                protocol = Still.java
                members = [{ host = "127.0.0.1", port = 2551 }]
                """);
        GroupFileOptions options = CommandLine.populateCommand(new GroupFileOptions(), "group/a.conf");
        Console console = new Console(
                folder,
                folder.resolve("cache"),
                System.out,
                System.err,
                false,
                false,
                false,
                System::nanoTime,
                new Folders());

        assertThat(options.protocol(console, options.read(console)).origin()).isEqualTo("group/Still.java");
    }

    @Tag("medium")
    @Test
    void a_shard_does_not_choose_the_source_that_a_merge_runs() throws IOException {
        write("Still.java", text("Still", "1"));
        assertExit(0, sample(folder, "Still.java", "--shard", "0/1", "--out", "shards"));

        Ran merged = run("merge shards");

        assertExit(2, merged);
        assertThat(merged.out())
                .contains(
                        "the shards were made from a source file; to compile and run it, give --classpath Still.java");
        assertExit(0, run("merge shards --classpath Still.java"));
    }

    @Tag("slow")
    @Test
    void the_workbench_follows_a_source_through_an_error() throws IOException {
        write("own/Still.java", text("Still", "1"));
        try (ServedWorkbench page = new ServedWorkbench(folder, "own/Still.java", "--no-verify")) {
            assertThat(page.post("view", "").has("view")).isTrue();

            save(text("Still", "true"));
            page.status(status -> status.get("loads").asInt() == 1);
            assertThat(page.post("view", "").at("/fault/why").asText()).startsWith("own/Still.java:9: error: ");

            save(text("Still", "4711"));
            page.status(status -> status.get("loads").asInt() == 2);
            assertThat(page.post("view", "").get("view").toString()).contains("4711");
        }
    }

    private void save(String text) throws IOException {
        Files.move(write("saving", text), folder.resolve("own/Still.java"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Tag("slow")
    @Test
    void a_java_without_a_compiler_says_so() throws IOException, InterruptedException {
        write("Still.java", text("Still", "1"));
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules=java.base",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "verify",
                "Still.java");
        builder.environment().put("XDG_CACHE_HOME", folder.toString());

        Process process =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();

        assertThat(process.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .endsWith("error: this Java has no compiler, which a source file needs;"
                        + " set JAVA_HOME to a JDK, or name a compiled class and its --classpath\n");
        assertThat(process.waitFor()).isEqualTo(3);
    }
}
