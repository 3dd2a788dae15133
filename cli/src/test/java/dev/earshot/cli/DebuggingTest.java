package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** What the guide "Test and debug your algorithm" says of its example. */
@Tag("medium")
class DebuggingTest {
    private static final Path GUIDE = Repository.root().resolve("docs/examples/debugging");
    private static final String PRINT = "System.out.println(\"got \" + in);";

    @TempDir
    Path folder;

    private void compile(UnaryOperator<String> edit) throws IOException {
        Javac.compiled(folder, "Chatty", edit.apply(Files.readString(GUIDE.resolve("Chatty.java"))));
    }

    private void compileWithAllLoggers() throws IOException {
        compile(source -> source.replace("int x;", "int x; { System.out.println(\"got made\"); }")
                .replace(PRINT, PRINT + """
                LOG.trace("got {} by SLF4J", in.size());
                LOG.error("got an error");
                System.getLogger("system").log(System.Logger.Level.DEBUG, "got {0} by System", in.size());
                java.util.logging.Logger.getLogger("jul").info("got some by JUL");
                """));
    }

    private Ran earshot(String line) {
        return Ran.onToy(folder, (line + " --classpath classes").split(" "));
    }

    /** All that a JVM of its own writes for a command, which must succeed. */
    private String forked(String line, String... options) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of((line + " --classpath classes").split(" ")));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        // other modules bring a configuration for their tests
        builder.command().add(1, "-Dlogback.configurationFile=logback.xml");
        Process process = builder.start();
        String written = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(written).isZero();
        return written;
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify Chatty",
                "explore Chatty --n 3",
                "sample Chatty --n 3 --rounds 100",
                "simulate Chatty --n 3 --runs 5"
            })
    void a_search_is_silent(String command) throws Exception {
        compileWithAllLoggers();

        assertThat(forked(command)).doesNotContain("got ");
    }

    @Test
    void the_filter_can_be_switched_off() throws Exception {
        compile(source -> source);

        assertThat(forked("sample Chatty --n 3 --rounds 100", "-Dearshot.prints=all"))
                .contains("got ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lockstep", "akka"})
    void a_replay_shows_each_line_once_with_its_round_and_process(String engine) throws Exception {
        compileWithAllLoggers();
        earshot("simulate Chatty --n 2 --inputs 5,3 --record run.itf.json");

        List<String> lines = forked("replay run.itf.json --on " + engine)
                .lines()
                .filter(line -> line.contains("got ") && !line.contains("|"))
                .toList();

        assertThat(lines)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.startsWith("[round "))
                .containsSequence(
                        "[round 1, p1, Vote.update] got {p0: 5, p1: 3}",
                        "[round 1, p1, Vote.update] TRACE Chatty - got 2 by SLF4J",
                        "[round 1, p1, Vote.update] ERROR Chatty - got an error",
                        "[round 1, p1, Vote.update] FINE system - got 2 by System",
                        "[round 1, p1, Vote.update] INFO jul - got some by JUL");
    }

    @Test
    void a_run_shows_each_line_once() throws Exception {
        compile(source -> source.replace(
                PRINT, "System.out.println(\"at \" + id() + round()); LOG.debug(\"at {}{}\", id(), round());"));

        assertThat(forked("run Chatty --n 3").lines().filter(line -> line.contains("at p")))
                .doesNotHaveDuplicates()
                .contains("at p00", "DEBUG Chatty - at p00");
    }

    @Test
    void prints_stay_out_of_json() throws IOException {
        compile(source -> source);

        Ran ran = earshot("simulate Chatty --n 2 --format json");

        assertThat(ran.out()).startsWith("{").doesNotContain("got ");
        assertThat(ran.err()).contains("[round 1, p0, Vote.update] got ");
    }

    @Tag("slow")
    @Test
    void no_time_limit_ends_a_command_under_a_debugger() throws Exception {
        compile(source -> source.replace(PRINT, """
                if (System.setProperty("stopped", "once") == null) {
                    try { Thread.sleep(2500); } catch (InterruptedException e) { throw new IllegalStateException(e); }
                }
                """));
        String debugger = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

        assertThat(forked("sample Chatty --n 3 --rounds 100", debugger, "-Dearshot.call.seconds=1"))
                .contains("SAMPLED");
        assertThat(forked("run Chatty --n 3 --limit 1ms", debugger)).contains("decided=1");
    }

    @Test
    void a_round_that_is_not_listed_is_named() throws IOException {
        compile(source -> source.replace("List.of(new Vote());", """
                List.of(new Idle());
                }
                final class Idle extends Round<Integer> {
                    public void send(Outbox<Integer> out) {}
                    public void update(Mailbox<Integer> in) {}
                """)
                .replace(
                        "Consensus.claim(",
                        "spec.reachable(\"one decides\", Consensus.someDecided()); Consensus.claim("));

        assertThat(earshot("verify Chatty").out())
                .contains("the round Vote is not in rounds()", "no process ever decides")
                .doesNotContain("likelier");
        assertThat(earshot("simulate Chatty --n 3").err()).contains("the round Vote is not in rounds()");
    }

    @Test
    void a_condition_that_never_holds_is_quoted() throws IOException {
        compile(source -> source.replace("3 * in.countOf(x) > 2 * n()", "in.countOf(x) > n()"));

        assertThat(earshot("verify Chatty").out())
                .contains("no process ever decides", "never taken, for any n: if (in.countOf(x) > n()) {");
    }

    @Test
    void an_algorithm_that_decides_late_is_not_said_never_to_decide() throws IOException {
        compile(source -> source.replace("decide(x);", "if (round() > 1000) decide(x);"));

        assertThat(earshot("verify Chatty").out()).contains("PROVED").doesNotContain("ever decides");
    }

    @Test
    void the_tests_of_the_guide_pass() throws Exception {
        assertThat(Javac.run(List.of("-d", folder.toString(), GUIDE + "/Chatty.java", GUIDE + "/ChattyTest.java")))
                .isEmpty();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> tests = loader.loadClass("ChattyTest");
            assertThat(AnnotationSupport.findAnnotatedMethods(tests, Test.class, HierarchyTraversalMode.TOP_DOWN))
                    .hasSize(2)
                    .allSatisfy(test -> ReflectionSupport.invokeMethod(test, ReflectionSupport.newInstance(tests)));
        }
    }
}
