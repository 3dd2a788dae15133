package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher script, with a Maven and a Java that only write down how they were called. */
class LauncherTest {
    private static final String BUILDING =
            "earshot: building, once and after changes to the sources; the first time Maven fetches what it needs\n";
    private static final String ARCHIVING =
            "earshot: writing a class archive for quicker starts; this takes 20 s, once\n";
    private static final String NEED_JAVA =
            "Earshot needs a JDK of version 17 or newer; install one and set JAVA_HOME to its folder\n";

    private static final String LAUNCHER = "cli/src/main/resources/dev/earshot/cli/launcher";
    private static final String PRINT_ARGUMENTS =
            "for word; do case $word in @*) grep '^-' \"${word#@}\" ;; *) printf '%s\\n' \"$word\" ;; esac; done\n";

    @TempDir
    Path folder;

    private Path clone;

    @BeforeEach
    void make_a_clone_with_tools_that_write_down_their_calls() throws IOException {
        clone = Files.createDirectories(folder.resolve("a clone"));
        Files.copy(Repository.root().resolve("earshot"), clone.resolve("earshot"));
        copyLauncher(clone.resolve(LAUNCHER).getParent());
        for (String module : List.of("cli", "specs")) {
            write(clone.resolve(module + "/pom.xml"), "<project/>");
            write(clone.resolve(module + "/src/main/java/A.java"), "class A {}");
        }
        write(clone.resolve("pom.xml"), "<project/>");
        java("17.0.9");
        script(folder.resolve("jdk/bin/javac"), "");
        script(folder.resolve("mvn"), """
                echo "$@" >>'%s'/mvn.calls
                echo '[INFO] Building Earshot specs 1.0   [1/2]'
                echo '[INFO] more'
                mkdir -p cli/target && echo jar >cli/target/earshot-cli.jar
                """.formatted(folder));
        // everything is old, so that what the test touches is newer than what it builds
        touchAll(Instant.parse("2020-01-01T00:00:00Z"));
    }

    private static void copyLauncher(Path into) throws IOException {
        assertThat(Transcript.copy(Repository.root().resolve(LAUNCHER), Files.createDirectories(into)))
                .isEmpty();
    }

    private void java(String version) throws IOException {
        write(folder.resolve("jdk/release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        script(folder.resolve("jdk/bin/java"), """
                case $1 in -XX:DumpLoadedClassList=*) : >"${1#*=}"; exit ;; -Xshare:dump) : >"${3#*=}"; exit ;; esac
                echo "$1" >>java.calls
                [ "$1" != --dry-run ] || exit 0
                echo "$@" | sed 's/.*-jar/-jar/'
                exit 7
                """);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void script(Path file, String body) throws IOException {
        write(file, "#!/bin/sh\n" + body);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void touchAll(Instant time) throws IOException {
        try (var files = Files.walk(clone)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(time));
            }
        }
    }

    private record Launched(int exit, String text) {}

    private Process start(Map<String, String> environment, String... args) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", clone.resolve("earshot").toString());
        builder.command().addAll(List.of(args));
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("MVN", folder.resolve("mvn").toString());
        List.of("EARSHOT_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .forEach(builder.environment()::remove);
        builder.environment().putAll(environment);
        return builder.directory(folder.toFile()).redirectErrorStream(true).start();
    }

    private Launched launch(Map<String, String> environment, String... args) throws Exception {
        Process process = start(environment, args);
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Launched(process.waitFor(), text);
    }

    private Launched launch(String... args) throws Exception {
        return launch(Map.of(), args);
    }

    private long builds() throws IOException {
        Path calls = folder.resolve("mvn.calls");
        return Files.exists(calls) ? Files.readAllLines(calls).size() : 0;
    }

    private String ran(String args) {
        return "-jar " + clone + "/cli/target/earshot-cli.jar " + args + "\n";
    }

    @Test
    void the_first_start_builds_and_the_next_only_runs() throws Exception {
        Launched first = launch("list", "a b");
        Launched next = launch("list");

        assertThat(first.text())
                .isEqualTo(
                        BUILDING + "earshot: Building Earshot specs 1.0   [1/2]\nearshot: built\n" + ran("list a b"));
        assertThat(first.exit()).isEqualTo(7);
        assertThat(next.text()).isEqualTo(ran("list"));
        assertThat(Files.readString(folder.resolve("mvn.calls")))
                .isEqualTo("-B -Dmaven.test.skip -Dmaven.javadoc.skip -pl cli -am package\n");
    }

    @Test
    void a_newer_source_and_a_deleted_one_are_built_again() throws Exception {
        launch("list");
        Path built = clone.resolve("cli/target/earshot.built");

        Files.setLastModifiedTime(built, FileTime.from(Instant.parse("2021-01-01T00:00:00Z")));
        Files.setLastModifiedTime(
                clone.resolve("cli/target/earshot-cli.jar"), FileTime.from(Instant.parse("2021-01-01T00:00:00Z")));
        launch("list");
        assertThat(builds()).isEqualTo(1);

        Files.setLastModifiedTime(
                clone.resolve("specs/src/main/java/A.java"), FileTime.from(Instant.parse("2021-01-02T00:00:00Z")));
        launch("list");
        assertThat(builds()).isEqualTo(2);

        touchAll(Instant.parse("2021-01-03T00:00:00Z"));
        Files.delete(clone.resolve("specs/src/main/java/A.java"));
        launch("list");
        assertThat(builds()).isEqualTo(3);
    }

    @Test
    void what_was_built_by_hand_is_not_built_again() throws Exception {
        write(clone.resolve("cli/target/earshot-cli.jar"), "jar");

        assertThat(launch("list").text()).isEqualTo(ran("list"));
        assertThat(builds()).isZero();
    }

    @Tag("medium")
    @Test
    void two_first_starts_at_once_build_once() throws Exception {
        Process one = start(Map.of(), "one");
        Process two = start(Map.of(), "two");
        String first = new String(one.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String second = new String(two.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(one.waitFor()).isEqualTo(7);
        assertThat(two.waitFor()).isEqualTo(7);
        assertThat(first).endsWith(ran("one"));
        assertThat(second).endsWith(ran("two"));
        assertThat(builds()).isEqualTo(1);
        assertThat(clone.resolve("cli/target/earshot.lock")).doesNotExist();
    }

    @Test
    void a_lock_whose_holder_was_killed_is_taken_over() throws Exception {
        Process gone = new ProcessBuilder("true").start();
        gone.waitFor();
        Files.createDirectories(clone.resolve("cli/target"));
        Files.createSymbolicLink(clone.resolve("cli/target/earshot.lock"), Path.of(Long.toString(gone.pid())));

        assertThat(launch("list").text()).endsWith(ran("list"));
        assertThat(builds()).isEqualTo(1);
    }

    /** An environment in which a command of the system does something else. */
    private Map<String, String> replacing(String command, String body) throws IOException {
        script(folder.resolve("bin/" + command), body);
        return Map.of("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    }

    @Test
    void a_system_without_links_builds() throws Exception {
        assertThat(launch(replacing("ln", "exit 1"), "list").text()).endsWith(ran("list"));
    }

    @Tag("medium")
    @Test
    void the_wait_for_a_process_that_keeps_the_lock_ends() throws Exception {
        Path lock = clone.resolve("cli/target/earshot.lock");
        long holder = ProcessHandle.current().pid();
        write(lock, holder + "\n");

        assertThat(launch(replacing("sleep", ""), "list"))
                .isEqualTo(new Launched(
                        3,
                        "earshot: waiting for the build of process " + holder + "\nerror: process " + holder
                                + " has held '" + lock
                                + "' for 15 minutes; if it is not building Earshot, remove that file\n"));
        assertThat(lock).exists();
    }

    @Test
    void a_lock_that_cannot_be_made_is_an_error() throws Exception {
        Path lock = Files.createDirectories(clone.resolve("cli/target/earshot.lock"));

        Launched launched = launch(replacing("sleep", ""), "list");

        assertThat(launched.text())
                .startsWith("error: the lock '" + lock + "' cannot be made (")
                .endsWith("); remove it if it is there\n");
        assertThat(launched.exit()).isEqualTo(3);
    }

    @Test
    void a_clone_that_converts_line_ends_starts() throws Exception {
        Files.copy(Repository.root().resolve(".gitattributes"), clone.resolve(".gitattributes"));

        Launched launched = shell("cd 'a clone' && git init -q && git add ."
                + " && git -c core.autocrlf=true checkout-index -a --prefix=../converted/"
                + " && MVN=../mvn ../converted/earshot list");

        assertThat(launched.text()).endsWith("/converted/cli/target/earshot-cli.jar list\n");
        assertThat(folder.resolve("converted/" + LAUNCHER + "/options.cmd"))
                .content()
                .contains("\r\n");
    }

    @Test
    void a_link_to_the_script_finds_the_clone() throws Exception {
        Files.createSymbolicLink(folder.resolve("link"), Path.of("a clone/earshot"));
        launch("list");
        ProcessBuilder builder = new ProcessBuilder("sh", "link", "list").directory(folder.toFile());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        Process linked = builder.redirectErrorStream(true).start();
        assertThat(new String(linked.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(ran("list"));
    }

    @Test
    void a_failed_build_says_so_and_leaves_nothing_that_looks_built() throws Exception {
        script(folder.resolve("mvn"), "echo '[ERROR] no'\nexit 1\n");

        Launched launched = launch("list");

        assertThat(launched.text())
                .isEqualTo(BUILDING + "[ERROR] no\nerror: the build failed, see above; the same by hand, in '" + clone
                        + "': " + folder.resolve("mvn")
                        + " -Dmaven.test.skip -Dmaven.javadoc.skip -pl cli -am package\n");
        assertThat(launched.exit()).isEqualTo(3);
        assertThat(clone.resolve("cli/target/earshot.built")).doesNotExist();
        assertThat(clone.resolve("cli/target/earshot.lock")).doesNotExist();
    }

    @Test
    void an_old_or_missing_java_and_a_missing_maven_are_named() throws Exception {
        assertThat(launch(Map.of("MVN", "no-such-mvn"), "list"))
                .isEqualTo(new Launched(
                        3,
                        "error: no Maven: 'no-such-mvn' is not on PATH; building Earshot takes Maven 3.8.7 or newer:"
                                + " install it, or set MVN to its mvn\n"));
        assertThat(launch(Map.of("JAVA_HOME", "/no/such/jdk"), "list"))
                .isEqualTo(new Launched(3, "error: JAVA_HOME is '/no/such/jdk', which has no bin/java; " + NEED_JAVA));
        java("11.0.2");
        assertThat(launch("list"))
                .isEqualTo(new Launched(3, "error: '" + folder.resolve("jdk/bin/java") + "' is Java 11; " + NEED_JAVA));
        java("1.8.0_402");
        assertThat(launch("list").text()).contains("is Java 8; ");
        assertThat(builds()).isZero();
    }

    /** The Java of this test, and a jar without classes of its own that starts {@link Echo}. */
    private void realJava() throws IOException {
        script(folder.resolve("jdk/bin/java"), """
                case $1 in -XX:DumpLoadedClassList=*) : >"${1#*=}"; exit ;; -Xshare:dump) : >"${3#*=}"; exit ;; esac
                exec '%s/bin/java' "$@"
                """.formatted(System.getProperty("java.home")));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", Echo.class.getName());
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        Echo.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString());
        Path jar = Files.createDirectories(clone.resolve("cli/target")).resolve("earshot-cli.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    /** Prints its process and its input, and exits as a refuted claim does. */
    static final class Echo {
        public static void main(String[] args) throws IOException {
            System.out.println("pid " + ProcessHandle.current().pid());
            System.in.transferTo(System.out);
            System.exit(1);
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "EARSHOT_JAVA_OPTS, -Dnothing, UseSerialGC += true",
        "EARSHOT_JAVA_OPTS, -Xmx512m, MaxNewSize += 67108864",
        "EARSHOT_JAVA_OPTS, -XX:+UseG1GC, UseG1GC += true",
        "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC, UseParallelGC += true",
        "JDK_JAVA_OPTIONS, \"-XX:+UseG1GC\", UseG1GC += true",
        "EARSHOT_JAVA_OPTS, -XX:TieredStopAtLevel=4, TieredStopAtLevel += 4",
        "JAVA_TOOL_OPTIONS, -XX:TieredStopAtLevel=4, TieredStopAtLevel += 4",
        "JAVA_TOOL_OPTIONS, -XX:-UseTransparentHugePages, UseTransparentHugePages += false",
        "EARSHOT_JAVA_OPTS, -Xmn16m, MaxNewSize += 16777216",
        "EARSHOT_JAVA_OPTS, -Xmx32m, MaxHeapSize += 33554432"
    })
    void the_options_of_the_user_win_and_the_jvm_keeps_the_process_its_input_and_its_exit_code(
            String variable, String option, String flag) throws Exception {
        realJava();

        Process process = start(Map.of(variable, option + " -XX:+PrintFlagsFinal"), "verify");
        try (OutputStream input = process.getOutputStream()) {
            input.write("typed\n".getBytes(StandardCharsets.UTF_8));
        }
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(text)
                .containsPattern(flag)
                .doesNotContain("[warning]")
                .endsWith("pid " + process.pid() + "\ntyped\n");
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void a_member_of_a_log_gets_the_optimising_compiler_and_ends_without_memory() throws Exception {
        script(folder.resolve("jdk/bin/java"), PRINT_ARGUMENTS);

        assertThat(launch(Map.of(), "log", "serve").text())
                .contains("\n-XX:NewSize=24m\n")
                .doesNotContain("SharedArchiveFile")
                .contains("\n-XX:+ExitOnOutOfMemoryError\n")
                .doesNotContain("Tiered");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "simulate X, '', -XX:Tier4CompileThreshold=150000 -XX:MaxInlineLevel=6",
        "simulate --runs=1000000 X, '', -XX:Tier4CompileThreshold=150000 -XX:MaxInlineLevel=6",
        "simulate X --runs 50000, -XX:MaxInlineLevel=9, -XX:Tier4CompileThreshold=150000 -XX:MaxInlineLevel=9",
        "simulate X --runs 50000, -XX:TieredStopAtLevel=2, -XX:TieredStopAtLevel=2",
        "experiment --set n=5 --set instances=1000, '', -XX:Tier4CompileThreshold=150000 -XX:MaxInlineLevel=6",
        "experiment --set n=5 --set=instances=50000, '', -XX:Tier4CompileThreshold=150000 -XX:MaxInlineLevel=6",
        "experiment tune study.yaml, -XX:Tier4CompileThreshold=9, -XX:Tier4CompileThreshold=9",
        "log serve group.conf p0, '', -XX:MaxInlineLevel=6",
        "log local, '', -XX:MaxInlineLevel=6",
        "log serve group.conf p0, -XX:MaxInlineLevel=9, -XX:MaxInlineLevel=9",
        "log status, '', ''",
        "verify X, '', -XX:C1MaxInlineLevel=3 -XX:TieredStopAtLevel=1",
        "verify X, -XX:C1MaxInlineLevel=9, -XX:TieredStopAtLevel=1 -XX:C1MaxInlineLevel=9",
        "explore X, '', -XX:TieredStopAtLevel=1",
        "verify --no-cache --all, '', -XX:-OmitStackTraceInFastThrow -XX:MaxInlineLevel=6",
        "verify --all, -XX:TieredStopAtLevel=2, -XX:TieredStopAtLevel=2"
    })
    void long_work_gets_the_optimising_compiler_with_little_inlining(String command, String own, String flag)
            throws Exception {
        script(folder.resolve("jdk/bin/java"), PRINT_ARGUMENTS);

        Launched launched = launch(Map.of("EARSHOT_JAVA_OPTS", own), command.split(" "));

        assertThat(launched.text()).contains("\n" + command.split(" ")[0] + "\n");
        assertThat(String.join(
                        " ",
                        launched.text()
                                .lines()
                                .filter(line -> line.matches(".*(Tiered|Tier4Compile|InlineLevel|FastThrow).*"))
                                .toList()))
                .isEqualTo(flag);
    }

    @ParameterizedTest
    @CsvSource({
        "EARSHOT_JAVA_OPTS, -Xmx1k",
        "EARSHOT_JAVA_OPTS, Xmx1g",
        "JAVA_TOOL_OPTIONS, -XX:+NoSuchFlag",
        "JDK_JAVA_OPTIONS, -XX:+UseG1GC -XX:+UseParallelGC"
    })
    void a_jvm_that_cannot_start_is_bad_input(String variable, String options) throws Exception {
        realJava();

        Launched launched = launch(Map.of(variable, options), "list");

        assertThat(launched.text()).contains("\nerror: '" + folder.resolve("jdk/bin/java") + "' cannot start Earshot");
        assertThat(launched.exit()).isEqualTo(3);
    }

    @Test
    void a_java_that_fails_without_any_option_is_bad_input() throws Exception {
        script(folder.resolve("jdk/bin/java"), "echo 'Error: could not open jvm.cfg'\nexit 1\n");

        Launched launched = launch("list");

        assertThat(launched.text()).contains("could not open jvm.cfg\nerror: ");
        assertThat(launched.exit()).isEqualTo(3);
    }

    /** An archive in the clone that is newer than the sources, with a jar of the given text. */
    private void archive(String jar) throws Exception {
        Path tree = folder.resolve("earshot-1.0");
        write(tree.resolve("lib/earshot/earshot-cli.jar"), jar);
        write(tree.resolve("lib/earshot/lib/" + jar + ".jar"), "");
        write(tree.resolve("share/doc/earshot/README.md"), "");
        copyLauncher(tree.resolve("lib/earshot"));
        script(tree.resolve("bin/earshot"), Files.readString(clone.resolve("earshot")));
        write(clone.resolve("pom.xml"), "<project>\n  <version>1.0</version>\n</project>\n");
        touchAll(Instant.parse("2020-01-01T00:00:00Z"));
        write(clone.resolve("cli/target/earshot-cli.jar"), jar);
        Files.createDirectories(clone.resolve("maven/distribution/target"));
        Files.writeString(
                folder.resolve("jdk/bin/java"),
                Files.readString(folder.resolve("jdk/bin/java")).replace("exit 7", "exit 0"));
        assertThat(shell(
                                "tar -czf 'a clone/maven/distribution/target/earshot-1.0.tar.gz' earshot-1.0 && rm -r earshot-1.0")
                        .exit())
                .isZero();
    }

    private Launched shell(String line) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line).directory(folder.toFile());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Process process = builder.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Launched(process.waitFor(), text);
    }

    @Test
    void an_installation_replaces_the_earlier_one_and_runs_without_the_clone() throws Exception {
        write(folder.resolve("to here/bin/other"), "another program");
        archive("old");
        launch("install", "to here");
        archive("new");

        Launched installed = launch("install", "to here");

        assertThat(installed.text())
                .startsWith(ARCHIVING + "INSTALLED ")
                .contains("add " + folder + "/to here/bin to PATH");
        assertThat(shell("ls -A 'to here/bin' 'to here/lib' 'to here/lib/earshot/lib' | xargs")
                        .text())
                .isEqualTo("to here/bin: earshot other to here/lib: earshot to here/lib/earshot/lib: new.jar\n");
        assertThat(shell("rm -r 'a clone' && 'to here/bin/earshot' list").text())
                .isEqualTo("-jar " + folder + "/to here/lib/earshot/earshot-cli.jar list\n");
        assertThat(builds()).isZero();
    }

    @Test
    void installing_leaves_alone_what_is_not_earshot_and_keeps_the_installation_if_the_archive_is_damaged()
            throws Exception {
        archive("old");
        write(folder.resolve("a/lib/earshot/notes.txt"), "mine");
        write(folder.resolve("b/bin/earshot"), "EARSHOT_JAVA_OPTS=-Xmx8g exec ~/earshot/earshot");
        launch("install", "c");
        write(clone.resolve("maven/distribution/target/earshot-1.0.tar.gz"), "damaged");

        assertThat(launch("install", "a"))
                .isEqualTo(new Launched(
                        3,
                        "error: 'a/lib/earshot' is there and is no installation of Earshot; move it away, or name"
                                + " another folder\n"));
        assertThat(launch("install", "b").text()).startsWith("error: 'b/bin/earshot' is there and is not Earshot's");
        assertThat(launch("install", "mvn").text()).startsWith("error: 'mvn' is a file");
        assertThat(launch("install"))
                .isEqualTo(new Launched(3, "error: install takes one folder, as in: earshot install ~/.local\n"));
        assertThat(launch("install", "c").exit()).isEqualTo(3);
        assertThat(folder.resolve("a/lib/earshot/notes.txt")).hasContent("mine");
        assertThat(folder.resolve("c/lib/earshot/earshot-cli.jar")).hasContent("old");
    }

    @Test
    void an_installation_that_cannot_hold_the_class_archive_keeps_it_in_the_cache_or_does_without() throws Exception {
        archive("old");
        launch("install", "here");
        shell("rm -r here/lib/earshot/cds && : >here/lib/earshot/cds");

        assertThat(shell("here/bin/earshot list >/dev/null && ls cache/earshot/cds")
                        .text())
                .matches(Pattern.quote(ARCHIVING) + "([0-9]+-17.jsa)\n\\1.size\n");
        assertThat(shell("rm -r cache && : >cache && here/bin/earshot list").text())
                .isEqualTo("-jar " + folder + "/here/lib/earshot/earshot-cli.jar list\n");
    }

    @Test
    void the_class_archive_follows_the_rule_of_all_caches() throws Exception {
        archive("old");
        launch("install", "here");
        shell("rm -r here/lib/earshot/cds && : >here/lib/earshot/cds && mkdir home");

        shell("XDG_CACHE_HOME=relative HOME=$PWD/home here/bin/earshot list");

        assertThat(folder.resolve("relative")).doesNotExist();
        assertThat(folder.resolve("home/.cache/earshot/cds")).isNotEmptyDirectory();
    }

    @Test
    void a_damaged_class_archive_is_made_again() throws Exception {
        archive("old");
        launch("install", "here");
        String otherSize = "echo more >>$1 && touch -r $1.size $1";
        String overwritten = "touch -t 202001010000 $1.size";

        for (String damage : List.of(otherSize, overwritten, "rm $1.size")) {
            shell("set -- here/lib/earshot/cds/*.jsa && " + damage);

            assertThat(shell("here/bin/earshot list").text()).as(damage).startsWith(ARCHIVING);
            assertThat(shell("here/bin/earshot list").text()).as(damage).doesNotContain(ARCHIVING);
        }
    }

    @Test
    void a_module_that_is_newer_than_the_class_archive_renews_it() throws Exception {
        archive("old");
        launch("install", "here");
        assertThat(shell("here/bin/earshot list").text()).doesNotContain(ARCHIVING);
        Path module =
                Files.createDirectories(folder.resolve("here/lib/earshot/lib")).resolve("earshot-verifier.jar");
        Files.setLastModifiedTime(
                Files.writeString(module, "new"), FileTime.from(Instant.now().plusSeconds(3600)));

        assertThat(shell("here/bin/earshot list").text()).startsWith(ARCHIVING);
    }

    @Test
    void the_jvm_is_told_how_the_script_is_started_again() throws Exception {
        archive("old");
        launch("install", "here");
        script(folder.resolve("jdk/bin/java"), "printf '%s\\n' \"$@\" | grep earshot.command");
        // a newer Java would make the class archive stale
        Files.setLastModifiedTime(folder.resolve("jdk/bin/java"), FileTime.from(Instant.EPOCH));

        assertThat(shell("here/bin/earshot list").text()).isEqualTo("-Dearshot.command=here/bin/earshot\n");
        assertThat(shell("PATH=$PWD/here/bin:$PATH; earshot list").text()).isEqualTo("-Dearshot.command=earshot\n");
        assertThat(shell("cd 'a clone' && sh earshot list").text()).isEqualTo("-Dearshot.command=./earshot\n");
    }

    @Test
    void an_agent_or_a_recording_gets_no_class_archive() throws Exception {
        launch("list");
        script(folder.resolve("jdk/bin/java"), "echo \"$@\"");
        Files.setLastModifiedTime(folder.resolve("jdk/bin/java"), FileTime.from(Instant.EPOCH));

        assertThat(launch("list").text()).contains("SharedArchiveFile");
        for (String option :
                List.of("-javaagent:coverage.jar", "-XX:StartFlightRecording=filename=a.jfr", "-XX:VMOptionsFile=a")) {
            assertThat(launch(Map.of("JAVA_TOOL_OPTIONS", option), "list").text())
                    .contains("-jar ")
                    .doesNotContain("SharedArchiveFile");
        }
    }

    @Test
    void the_usual_start_starts_one_jvm() throws Exception {
        launch("list");

        assertThat(Files.readAllLines(folder.resolve("java.calls"))).hasSize(1);
    }
}
