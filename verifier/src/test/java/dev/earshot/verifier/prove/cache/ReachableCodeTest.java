package dev.earshot.verifier.prove.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.classes.ReachableCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tasks an edit of the bytecode concerns, whatever is read of it. */
@Tag("slow")
class ReachableCodeTest {
    private static final String SOURCE = """
        import dev.earshot.specs.*;
        import java.util.*;

        class Unrelated { int of() { return 10; } }
        class Helper { static int of() { return 11; } static int never() { return 12; } }
        class Limits { static final Integer MOST = 13; }
        enum Level { LOW(14); final int weight; Level(int weight) { this.weight = weight; } }
        interface Weighed { default int weight() { return 15; } }
        record Note(int text) implements Weighed { @Override public int hashCode() { return 16; } }
        abstract class Base extends RoundProcess<Integer, Integer> { int inherited() { return 17; } }

        public class Outer {
            static int enclosing() { return 18; }

            static final class Sum extends Base {
                final int constant;
                int x;

                Sum() { constant = 19; }
                protected void init(Integer input) { x = 20; }
                protected List<Round<?>> rounds() { return List.of(new First(), new Second()); }
                protected Optional<Integer> output() { return Optional.empty(); }

                final class First extends Round<Note> {
                    public void send(Outbox<Note> out) {}
                    public void update(Mailbox<Note> in) { x = Helper.of() + Limits.MOST + in.count(m -> m.text() > 21); }
                }

                final class Second extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(22); }
                    public void update(Mailbox<Integer> in) { x = Level.LOW.weight + enclosing(); }
                }

                static final class Claims implements Specification<Sum> {
                    public void specify(Spec<Sum> spec) {
                        /* more */
                        int captured = 23;
                        spec.invariant("a", g -> g.forAll(p -> p.x < captured || p.x > 24));
                        spec.invariant("b", g -> g.forAll(Claims::isSmall));
                        spec.assume("c", g -> g.n() < 26);
                    }

                    private static boolean isSmall(Sum p) { return p.x < 25; }
                }
            }
        }
        """;

    @TempDir
    static Path folder;

    private static Map<String, ReachableCode.Digest> original;

    @BeforeAll
    static void compile() throws Exception {
        original = digests(SOURCE);
    }

    private static Map<String, ReachableCode.Digest> digests(String source) throws IOException, ClassNotFoundException {
        Path place = Files.createTempDirectory(folder, "classes");
        ClassLoader loader =
                Compilers.javac(List.of(Files.writeString(place.resolve("Outer.java"), source)), place, "-g");
        ProtocolCodeDigests code = new ProtocolCodeDigests(Protocol.of(loader.loadClass("Outer$Sum"), Map.of()));
        Map<String, ReachableCode.Digest> digests = new LinkedHashMap<>();
        digests.put("first", code.ofRound(0));
        digests.put("second", code.ofRound(1));
        digests.put("a", code.ofStatement("a"));
        digests.put("b", code.ofStatement("b"));
        digests.put("runs", code.ofRuns());
        digests.put("all", code.ofAll());
        assertThat(digests.values()).allMatch(digest -> digest.hash().isPresent());
        return digests;
    }

    private static String changed(String source) throws Exception {
        return digests(source).entrySet().stream()
                .filter(entry -> !entry.getValue().equals(original.get(entry.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "another class, 10, ''",
        "helper, 11, first runs all",
        "helper that nobody calls, 12, ''",
        "static initialiser, 13, first runs all",
        "enum, 14, second runs all",
        "default method of a message, 15, first second a b runs all",
        "method that only the JDK calls, 16, first second a b runs all",
        "superclass, 17, first second a b runs all",
        "enclosing class, 18, second runs all",
        "constructor, 19, first second a b runs all",
        "init, 20, first second a b runs all",
        "lambda in a round, 21, first runs all",
        "send, 22, second runs all",
        "captured value, 23, a all",
        "lambda in a claim, 24, a all",
        "method reference, 25, b all",
        "assumption, 26, runs all"
    })
    void an_edit_concerns_the_tasks_that_can_run_the_code(String what, String number, String tasks) throws Exception {
        assertThat(changed(SOURCE.replace(number, "99"))).as(what).isEqualTo(tasks);
    }

    @Test
    void a_new_claim_renumbers_the_lambdas_and_lines_of_the_others_and_does_not_concern_them() throws Exception {
        String more = "spec.invariant(\"new\", g -> g.forAll(p -> p.x < 99));\n";

        assertThat(changed("\n" + SOURCE.replace("/* more */", more))).isEqualTo("all");
    }

    @Test
    void the_steps_of_a_round_concern_another_that_calls_them() throws Exception {
        String calling =
                SOURCE.replace("send(Outbox<Note> out) {}", "send(Outbox<Note> out) { new Second().send(null); }");

        assertThat(digests(calling.replace("22", "99")).get("first"))
                .isNotEqualTo(digests(calling).get("first"));
    }

    @Test
    void code_that_reaches_reflection_has_no_hash() throws Exception {
        Path place = Files.createTempDirectory(folder, "classes");
        String source = SOURCE.replace("class Helper {", """
            class Helper {
                static {
                    try { Class.forName("Unrelated"); } catch (ClassNotFoundException e) { throw new Error(e); }
                }
            """);
        ClassLoader loader =
                Compilers.javac(List.of(Files.writeString(place.resolve("Outer.java"), source)), place, "-g");

        ProtocolCodeDigests code = new ProtocolCodeDigests(Protocol.of(loader.loadClass("Outer$Sum"), Map.of()));

        assertThat(code.ofRound(0).hash()).isEmpty();
        assertThat(code.ofAll().hash()).isEmpty();
        assertThat(code.ofRound(1).hash()).isPresent();
    }

    @Test
    void the_constants_are_those_of_the_code_that_can_run() {
        assertThat(original.get("first").constants()).contains(11L, 13L, 21L).doesNotContain(12L, 22L, 24L);
    }

    @Test
    void what_cannot_be_identified_has_no_hash_and_no_key() {
        IntSupplier opaque = () -> 1;
        ReachableCode.Digest digest = ReachableCode.of(List.of(opaque), List.of(), List.of());
        CacheKeys keys = new CacheKeys(input -> false);

        assertThat(digest.hash()).isEmpty();
        assertThat(keys.of(List.of(digest))).isEmpty();
        assertThat(keys.of(List.of(new Object()))).isEmpty();
        assertThat(keys.of(List.of(original.get("a")))).isPresent();
    }
}
