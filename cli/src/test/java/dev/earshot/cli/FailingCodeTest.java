package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wherever an author's code hangs, overflows the stack or throws an error, a command ends with an answer. */
class FailingCodeTest {
    /** It fails at the place that a system property names. The loop ends with that property, so that its thread does. */
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            public final class Failing extends RoundProcess<Boolean, Boolean> {
                static { at("static"); }
                static boolean at(String place) {
                    while (("loop " + place).equals(System.getProperty("failing"))) { pause(); }
                    if (("slow " + place).equals(System.getProperty("failing"))) { pause(); }
                    if (("error " + place).equals(System.getProperty("failing"))) { throw new AssertionError("no"); }
                    return !("recursion " + place).equals(System.getProperty("failing")) || at(place);
                }
                static void pause() { java.util.concurrent.locks.LockSupport.parkNanos(20_000_000); }
                Failing() { at("constructor"); }
                protected void init(Boolean input) { at("init"); }
                protected List<Round<?>> rounds() { at("rounds"); return List.of(new Step()); }
                protected Optional<Boolean> output() { at("output"); return Optional.empty(); }
                final class Step extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) { out.broadcast(at("send")); }
                    public void update(Mailbox<Boolean> in) { at("update"); }
                }
                static final class Claims implements Specification<Failing> {
                    public void specify(Spec<Failing> spec) {
                        at("specify");
                        spec.constrain("constraint", p -> at("constraint"));
                        spec.given("given", g -> at("given"));
                        spec.assume("assumption", g -> at("assumption"));
                        spec.invariant("claim", g -> at("claim"));
                    }
                }
            }
            """;

    /** A protocol that can be read, with a false claim, whose values have the method that is filled in. */
    @SuppressWarnings("InlineFormatString")
    private static final String VALUES = """
            public static final class %s extends RoundProcess<Boolean, Object> {
                record Box(boolean on) implements Comparable<Box> { %s }
                Box box;
                protected void init(Boolean input) { box = new Box(input); }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                protected Optional<Object> output() { return Optional.of(box); }
                final class Step extends Round<Box> {
                    public void send(Outbox<Box> out) { out.broadcast(box); }
                    public void update(Mailbox<Box> in) { if (in.has(rotating(0))) { box = in.from(rotating(0)); } }
                }
                static final class Claims implements Specification<%1$s> {
                    public void specify(Spec<%1$s> spec) {
                        spec.step("stays", (g, h) -> g.forAll(p -> h.at(p).box.on == p.box.on));
                    }
                }
            }
            """;

    private static final List<String> LOADING = List.of("static", "constructor", "rounds", "specify");
    private static final List<String> EVERYWHERE = List.of(
            "static",
            "constructor",
            "rounds",
            "specify",
            "init",
            "output",
            "send",
            "update",
            "constraint",
            "given",
            "assumption",
            "claim");

    @TempDir
    static Path folder;

    private static Path classes;

    @BeforeAll
    static void compile() throws IOException {
        classes = Javac.compiled(folder, "Failing", SOURCE);
    }

    @AfterEach
    void release() {
        System.clearProperty("failing");
        System.clearProperty("earshot.call.seconds");
    }

    private static Ran ran(String failing, String command) {
        System.setProperty("failing", failing);
        List<String> args = new ArrayList<>(List.of(command.split(" ")));
        args.addAll(List.of("Failing", "--classpath", classes.toString()));
        return Ran.onToy(folder, args.toArray(String[]::new));
    }

    @Tag("slow")
    @Test
    void a_range_that_does_not_end_is_said_to_be_unjudged() throws IOException {
        Path ranging = Javac.compiled(
                folder.resolve("ranging"),
                "Failing",
                SOURCE.replace(
                        "at(\"claim\")",
                        "g.forAll(q -> java.util.stream.IntStream.range(0, 9).allMatch(i -> at(\"claim\")))"));
        System.setProperty("failing", "loop claim");

        Ran ran = Ran.onToy(folder, "sample", "Failing", "--n", "2", "--classpath", ranging.toString());

        assertThat(ran.err().replaceAll("Failing.java:\\d+", "LINE"))
                .isEqualTo("error: a claim cannot be judged by executing it: the range at LINE has not ended for 2 s;"
                        + " end it at a number that stays small, such as a ballot, or raise the limit with the JVM option"
                        + " -Dearshot.call.seconds=SECONDS\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("heavy")
    @Test
    void code_that_does_not_return_ends_the_command_with_its_line() {
        System.setProperty("earshot.call.seconds", "1");
        Map.of("static", "verify", "specify", "verify", "update", "explore --n 2", "claim", "sample --n 2")
                .forEach((place, command) -> {
                    Ran ran = ran("loop " + place, command);

                    assertThat(ran.err().replaceAll("Failing.java:(6|11)\\b", "LOOP"))
                            .as(place)
                            .isEqualTo("error: the algorithm's code has not returned for 1 s, at LOOP;"
                                    + " check for an endless loop or wait, or raise the limit with the JVM option"
                                    + " -Dearshot.call.seconds=SECONDS\n");
                    assertThat(ran.exit()).isEqualTo(3);
                });
    }

    @Tag("medium")
    @Test
    void many_slow_calls_are_not_one_that_hangs() {
        System.setProperty("earshot.call.seconds", "1");

        Ran ran = ran("slow update", "sample --n 1 --rounds 100");

        assertThat(ran.exit()).as(ran.both()).isZero();
    }

    @Tag("slow")
    @Test
    void an_error_or_endless_recursion_is_the_fault_of_the_protocol() {
        SoftAssertions softly = new SoftAssertions();
        for (String how : List.of("error ", "recursion ")) {
            for (String command : List.of("verify", "explore --n 2", "sample --n 2")) {
                for (String place : command.equals("verify") ? LOADING : EVERYWHERE) {
                    Ran ran = ran(how + place, command);

                    softly.assertThat(ran.exit())
                            .as(
                                    "%s, %s%s: %s",
                                    command,
                                    how,
                                    place,
                                    ran.both().lines().limit(8).toList())
                            .isIn(1, 3);
                    softly.assertThat(ran.both())
                            .as("%s, %s%s", command, how, place)
                            .contains(how.equals("error ") ? "AssertionError" : "StackOverflowError");
                }
            }
        }
        softly.assertAll();
    }

    @Tag("slow")
    @Test
    void a_method_of_a_value_that_fails_is_no_internal_error() throws IOException {
        List<String> members = new ArrayList<>();
        for (String method : List.of(
                "boolean equals(Object o):Optional.of(this).equals(Optional.of(new Box(on)))",
                "int hashCode():PidMap.of(1, q -> this).hashCode()",
                "String toString():PidMap.of(1, q -> this).toString()",
                "int compareTo(Box o):o.compareTo(this)")) {
            String[] parts = method.split(":");
            String rest = method.contains("compareTo") ? "" : " public int compareTo(Box o) { return 0; }";
            for (String body : List.of("throw new IllegalStateException()", "return " + parts[1])) {
                members.add("public " + parts[0] + " { " + body + "; }" + rest);
            }
        }
        String source = IntStream.range(0, members.size())
                .mapToObj(i -> VALUES.formatted("P" + i, members.get(i)))
                .collect(Collectors.joining(
                        "", "import dev.earshot.specs.*; import java.util.*; public class Values {\n", "}"));
        Javac.compiled(folder, "Values", source);
        SoftAssertions softly = new SoftAssertions();

        for (int i = 0; i < members.size(); i++) {
            for (String command : List.of("verify --cases 20", "explore --n 2", "sample --n 2")) {
                List<String> args = new ArrayList<>(List.of(command.split(" ")));
                args.addAll(List.of("Values$P" + i, "--classpath", classes.toString()));
                Ran ran = Ran.onToy(folder, args.toArray(String[]::new));

                softly.assertThat(ran.exit())
                        .as(
                                "%s, %s: %s",
                                command,
                                members.get(i),
                                ran.err().lines().limit(8).toList())
                        .isIn(1, 3);
            }
        }
        softly.assertAll();
    }

    /** The coordinator closes the first round last, after the others have thrown in the second. */
    @Tag("medium")
    @Test
    void a_null_message_is_blamed_on_its_line_and_not_on_chance() throws IOException {
        Path own = Files.createDirectories(folder.resolve("null"));
        Path compiled = Javac.compiled(own, "Empty", """
                import dev.earshot.specs.*;
                import java.util.*;
                public final class Empty extends CoordinatedProcess<Integer, Integer> {
                    Integer vote;
                    protected void init(Integer input) {}
                    protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose()); }
                    final class Collect extends ToCoordinator<Integer> {
                        public void send(Outbox<Integer> out) { out.send(coord(), 1); }
                        public void update(Mailbox<Integer> in) { vote = in.isMajority() ? in.any() : null; }
                    }
                    final class Propose extends FromCoordinator<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(vote); }
                        public void update(Mailbox<Integer> in) {}
                    }
                    static final class Claims implements Specification<Empty> {
                        public void specify(Spec<Empty> spec) { spec.property("agreement", Consensus.agreement()); }
                    }
                }
                """);

        for (String command : List.of("sample", "explore", "simulate")) {
            Ran ran = Ran.onToy(own, command, "Empty", "--n", "3", "--classpath", compiled.toString());

            assertThat(ran.out())
                    .as(command)
                    .contains("REFUTED  Empty.definedness", "send nothing, or an empty Optional   Empty.java:12\n");
        }
    }
}
