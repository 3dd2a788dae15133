package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.specs.itf.ItfFile;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The workbench with its child processes, without a browser. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkbenchTest {
    private static final String UNRULY = """
            package own;

            import dev.earshot.specs.*;
            import java.util.*;

            final class Unruly extends DecidingProcess<Integer, Integer> {
                int mode;

                @Override
                protected void init(Integer input) {
                    mode = input;
                    if (mode == 10) throw new IllegalStateException("no start");
                }

                @Override
                protected List<Round<?>> rounds() {
                    return List.of(new Act());
                }

                int deeper(int depth) {
                    return deeper(depth + 1) + 1;
                }

                final class Act extends Round<Integer> {
                    @Override
                    public void send(Outbox<Integer> out) {
                        out.broadcast(mode);
                    }

                    @Override
                    public void update(Mailbox<Integer> in) {
                        if (in.size() == n()) return;
                        System.out.print("chatter");
                        while (mode == 11) java.util.concurrent.locks.LockSupport.park();
                        if (mode == 12) System.exit(0);
                        if (mode == 13) Runtime.getRuntime().halt(0);
                        if (mode == 14) mode = new long[1 << 30].length;
                        if (mode == 15) deeper(0);
                        for (List<long[]> all = new ArrayList<>(); mode == 16; ) all.add(new long[1 << 26]);
                    }
                }

                static final class Claims implements Specification<Unruly> {
                    @Override
                    public void specify(Spec<Unruly> spec) {
                        spec.property("divides", g -> g.forAll(p -> 1 / (p.mode - 17) < 2));
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    /** Three rounds; in the second, p0 misses a message and does what its input says. */
    private ServedWorkbench unruly() throws IOException {
        Javac.compiled(folder, "own.Unruly", UNRULY);
        ServedWorkbench served = new ServedWorkbench(folder, "Unruly", "--classpath", "classes", "--no-verify");
        served.post("edit", "branch=1&at=1&edit=add&count=2");
        served.post("edit", "branch=1&at=2&edit=hear&from=1&to=0");
        return served;
    }

    private static JsonNode with(ServedWorkbench served, int mode) throws IOException {
        return served.post("edit", "branch=1&at=2&edit=input&process=0&value=" + mode);
    }

    private static void stopsInRoundTwo(JsonNode answer, String why) {
        assertThat(answer.at("/fault/why").asText()).startsWith(why);
        assertThat(answer.at("/fault/step").asInt()).isEqualTo(2);
        assertThat(answer.at("/view/executed").asInt()).isEqualTo(1);
        assertThat(answer.at("/view/round/pairs/1/heard").asBoolean(true)).isFalse();
    }

    @Test
    @Tag("slow")
    void code_that_hangs_exits_or_throws_is_shown_as_such_and_can_be_edited_away() throws IOException {
        try (ServedWorkbench served = unruly()) {
            assertThat(with(served, 10).at("/fault/why").asText()).contains("init of p0", "no start");
            assertThat(with(served, 15).at("/view/thrown/why").asText())
                    .isEqualTo("the code of p0 threw StackOverflowError at Unruly.java:21");
            assertThat(with(served, 17).at("/view/truths/0/detail").asText()).startsWith("ArithmeticException");
            assertThat(served.post("export", "branch=1&format=itf").get("text").asText())
                    .contains("own.Unruly");
            stopsInRoundTwo(with(served, 12), "the algorithm's code ended the process at Unruly.java:35");
            stopsInRoundTwo(with(served, 14), "the code ran out of memory at Unruly.java:37");
            stopsInRoundTwo(with(served, 11), "the algorithm's code has not returned for 3 s, at Unruly.java:34");

            Files.writeString(
                    folder.resolve("hangs.itf.json"),
                    served.post("export", "branch=1&format=itf").get("text").asText());
            assertThat(ItfFile.read(folder.resolve("hangs.itf.json")).protocol())
                    .isEqualTo("own.Unruly");

            JsonNode mended = served.post("edit", "branch=1&at=2&edit=all");

            assertThat(mended.has("fault")).isFalse();
            assertThat(mended.at("/view/executed").asInt()).isEqualTo(3);
            stopsInRoundTwo(served.post("undo", "branch=1&at=2"), "the algorithm's code has not returned");
        }
    }

    @Test
    @Tag("slow")
    void a_run_that_changes_static_state_says_so() throws IOException {
        Javac.compiled(
                folder,
                "own.Unruly",
                UNRULY.replace("int mode;", "int mode; static class Box { static int seen; }")
                        .replace("System.out.print(\"chatter\");", "Box.seen++;"));
        try (ServedWorkbench served = new ServedWorkbench(folder, "Unruly", "--classpath", "classes", "--no-verify")) {
            assertThat(served.post("view", "branch=1&at=1").at("/view/sharing").asText(""))
                    .isEmpty();
            assertThat(served.post("edit", "branch=1&at=1&edit=hear&from=1&to=0")
                            .at("/view/sharing")
                            .asText())
                    .contains("seen", "may have changed during the run");
        }
    }

    @Test
    @Tag("heavy")
    void the_tenth_hang_is_shown_like_the_first_and_no_process_is_left() throws IOException {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        try (ServedWorkbench served = unruly()) {
            with(served, 11);
            for (int i = 0; i < 9; i++) {
                stopsInRoundTwo(
                        served.post("edit", "branch=1&at=2&edit=input&process=1&value=" + (100 + i)),
                        "the algorithm's code has not returned for 3 s, at Unruly.java:34");
            }
        }
        ProcessHandle.current()
                .children()
                .filter(child -> !before.contains(child))
                .forEach(child -> child.onExit().join());
    }

    @Test
    @Tag("heavy")
    void code_that_halts_or_fills_the_heap_is_shown_as_such() throws IOException {
        try (ServedWorkbench served = unruly()) {
            stopsInRoundTwo(with(served, 13), "the process that runs the code has ended");
            stopsInRoundTwo(with(served, 16), "the code ran out of memory");
        }
    }

    @Test
    @Tag("heavy")
    void a_search_that_hangs_can_be_cancelled_and_the_next_one_answers() throws IOException {
        try (ServedWorkbench served = unruly()) {
            served.post("edit", "branch=1&at=2&edit=all");
            with(served, 11);
            served.post("search", "branch=1&at=1&aim=decide&label=first&subject=first");
            assertThat(served.post("status", "").at("/search/running").asBoolean())
                    .isTrue();

            served.post("cancel", "");

            assertThat(served.post("status", "").at("/search/outcome/error").asText())
                    .isEqualTo("cancelled");
            with(served, 15);
            served.post("search", "branch=1&at=1&aim=break&claim=definedness&label=second&subject=second");
            assertThat(served.status(it -> !it.at("/search/running").asBoolean())
                            .at("/search/outcome/found")
                            .asBoolean())
                    .isTrue();
        }
    }

    @Test
    @Tag("slow")
    void the_runs_of_the_folder_open_and_no_other_file() throws IOException {
        Tutorial.compiled(folder, "MajorityVote");
        Ran.in(folder, "sample", "MajorityVote", "--classpath", "classes", "--n", "3");
        Ran.in(folder, "simulate", "LastVoting", "--n", "3", "--loss", "0.2", "--record", "outside.itf.json");
        Files.createSymbolicLink(folder.resolve("target/earshot/link.itf.json"), folder.resolve("outside.itf.json"));
        Files.writeString(folder.resolve("target/earshot/broken.itf.json"), "[]");

        try (ServedWorkbench served =
                new ServedWorkbench(folder, "outside.itf.json", "--classpath", "classes", "--no-verify")) {
            assertThat(served.post("view", "").at("/view/name").asText()).isEqualTo("LastVoting");
            JsonNode library = served.post("library", "");
            assertThat(library.get("runs"))
                    .extracting(JsonNode::asText)
                    .containsExactlyInAnyOrder("sample-MajorityVote-agreement.itf.json", "broken.itf.json");
            assertThat(library.at("/protocols/own")).hasToString("[\"tutorial.MajorityVote\"]");
            assertThat(served.post("open", "name=sample-MajorityVote-agreement.itf.json")
                            .at("/view/truths"))
                    .anyMatch(truth -> truth.get("name").asText().equals("agreement") && truth.has("witnesses"));
            assertThat(served.post("open", "name=broken.itf.json").get("error").asText())
                    .contains("broken.itf.json:1:1");
            for (String name : List.of("link.itf.json", "../../outside.itf.json")) {
                assertThat(served.post("open", "name=" + name).get("error").asText())
                        .startsWith("there is no run '" + name + "'");
            }
            assertThat(served.post("upload", "name=x&text=&file=outside.itf.json")
                            .get("error")
                            .asText())
                    .startsWith("x:1:1");
            assertThat(served.post("view", "").get("branches")).hasSize(2);
        }
    }

    @Test
    @Tag("slow")
    void exported_tests_compile_and_pass_whatever_the_run_holds() throws Exception {
        try (ServedWorkbench served = new ServedWorkbench(folder, "BenOr", "--n", "4", "--no-verify")) {
            served.post("create", "protocol=PbftView");
            served.post("edit", "branch=2&at=1&edit=detach");
            served.post("create", "protocol=AlteredAte&n=5");
            served.post("edit", "branch=3&at=1&edit=lie&from=1&to=0&value=9");
            served.post("edit", "branch=3&at=1&edit=add&count=300");

            for (int branch = 1; branch <= 3; branch++) {
                JsonNode file = served.post("export", "format=junit&branch=" + branch);
                passes(
                        folder,
                        Files.writeString(
                                folder.resolve(file.get("name").asText()),
                                file.get("text").asText()));
            }
        }
    }

    /** Compiles a test into the folder {@code classes}, without warnings, and runs it. */
    static void passes(Path folder, Path source) throws Exception {
        String home = Files.readAllLines(source).get(0).replaceAll("package |;", "");
        Path classes = Files.createDirectories(folder.resolve("classes"));
        assertThat(Javac.run(List.of("-Xlint:all,-path", "-d", classes.toString(), source.toString())))
                .isEmpty();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, WorkbenchTest.class.getClassLoader())) {
            Class<?> type = loader.loadClass(
                    home + "." + source.getFileName().toString().replace(".java", ""));
            Constructor<?> constructor = type.getDeclaredConstructor();
            Method test = Stream.of(type.getDeclaredMethods())
                    .filter(it -> it.isAnnotationPresent(Test.class))
                    .findFirst()
                    .orElseThrow();
            constructor.setAccessible(true);
            test.setAccessible(true);
            test.invoke(constructor.newInstance());
        }
    }

    @Test
    void bad_options_are_refused_before_anything_is_served() throws IOException {
        refused("--port 70000 is not a port; give one from 1 to 65535, or none", "--port", "70000");
        refused("--n and -P are for a new run; name an ALGORITHM, or leave them out", "run.itf.json", "--n", "3");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            refused(
                    "port " + taken.getLocalPort() + " of 127.0.0.1 cannot be used: ",
                    "--port",
                    "" + taken.getLocalPort());
        }
    }

    @Test
    @Tag("slow")
    void what_cannot_be_opened_is_refused_before_anything_is_served() {
        refused("unknown algorithm 'LastVotin'; did you mean LastVoting or ", "LastVotin");
        refused("'none.itf.json' cannot be read: there is no such file", "none.itf.json");
    }

    private void refused(String message, String... args) {
        Ran ran = Ran.in(folder, Stream.concat(Stream.of("ui"), Stream.of(args)).toArray(String[]::new));

        assertThat(ran.err()).startsWith("error: " + message).hasLineCount(1);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.exit()).isEqualTo(3);
    }
}
