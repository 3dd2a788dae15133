package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.search.Searches;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search forgets the fields that nothing reads, and no others, however late and wherever they are read. */
class DeadFieldsTest {
    private static final String NEVER_ONE = "spec.property(\"safe\", g -> g.none(p -> p.seen == 1));";

    @TempDir
    Path folder;

    /** The field kept holds the input, and looks dead until left is 0, after five rounds. */
    private static Sketch late(String name, String more, String send, String update, String claims) {
        return new Sketch(
                name,
                "int kept; int left = 5; int seen; " + more,
                "kept = input;",
                send,
                "left = Math.max(0, left - 1); " + update,
                claims);
    }

    private static Sketch reading(String name, String more, String read) {
        return late(name, more, "", "if (left == 0) { " + read + " }", NEVER_ONE);
    }

    private static Sketch claiming(String name, String claims) {
        return late(name, "", "", "", claims);
    }

    private static final List<Sketch> READ_LATE = List.of(
            reading("by an update", "", "seen = kept;"),
            reading("under one coin", "", "if (coin() && !coin()) seen = kept;"),
            reading("on one mailbox", "", "if (in.isEmpty()) seen = kept;"),
            late("in one phase", "", "", "if (phase() == 6) seen = kept;", NEVER_ONE),
            late(
                    "by a send",
                    "",
                    "if (left == 0) out.broadcast(kept);",
                    "seen = in.isEmpty() ? 0 : in.max();",
                    NEVER_ONE),
            late(
                    "by a condition on messages",
                    "",
                    "out.broadcast(1);",
                    "if (left == 0 && in.exists(m -> m == kept)) seen = 1;",
                    NEVER_ONE),
            reading(
                    "through an alias of the process",
                    "static int of(SELF other) { return other.kept; }",
                    "seen = of(SELF.this);"),
            reading("by an inner object", "class Peek { int value() { return kept; } }", "seen = new Peek().value();"),
            reading("by a constructor", "class Peek { final int value = kept; }", "seen = new Peek().value;"),
            reading(
                    "by equals",
                    "class Peek { public boolean equals(Object other) { return kept == 1; } }",
                    "if (Objects.equals(new Peek(), 0)) seen = 1;"),
            reading(
                    "by toString",
                    "public String toString() { return kept == 1 ? \"one\" : \"\"; }",
                    "if (!toString().isEmpty()) seen = 1;"),
            reading(
                    "by code that catches everything",
                    "",
                    "try { seen = kept; } catch (RuntimeException e) { seen = 0; }"),
            reading(
                    "by reflection",
                    "",
                    "try { seen = SELF.class.getDeclaredField(\"kept\").getInt(SELF.this); } catch (Exception e) { seen = 0; }"),
            late(
                    "after it was carried through other flags",
                    "boolean first; boolean second;",
                    "",
                    "if (second) seen = kept; second = first; first = left == 0;",
                    NEVER_ONE),
            late(
                    "after a write on another path",
                    "boolean armed;",
                    "",
                    "if (armed) seen = kept; if (left == 0 && coin()) kept = 0; armed = left == 0;",
                    NEVER_ONE),
            new Sketch(
                    "after it was carried to where it is known to be live",
                    "boolean armed; int kept; int left = 5; int seen; int noise;",
                    "armed = input == 0; kept = input;",
                    "out.broadcast(0);",
                    "noise = in.size(); left = Math.max(0, left - 1); if (armed) seen = kept; armed |= left == 0;",
                    NEVER_ONE),
            new Sketch(
                    "as a flag",
                    "boolean kept; int left = 5; int seen;",
                    "kept = input == 1;",
                    "",
                    "if (left > 0) left--; else if (kept) seen = 1;",
                    NEVER_ONE),
            new Sketch(
                    "as a long",
                    "long kept; int left = 5; int seen;",
                    "kept = input;",
                    "",
                    "if (left > 0) left--; else { seen = (int) kept; kept = 0; }",
                    NEVER_ONE),
            new Sketch(
                    "through an alias of a list",
                    "List<Integer> kept = new ArrayList<>(); List<Integer> alias; int left = 5; int seen;",
                    "kept.add(input);",
                    "",
                    "if (left > 0) left--; else if (alias == null) alias = kept; else seen = alias.get(0);",
                    NEVER_ONE),
            claiming("by a claim", "spec.property(\"safe\", g -> g.none(p -> p.left == 0 && p.kept == 1));"),
            claiming(
                    "by a reachability claim",
                    "spec.reachable(\"safe\", g -> g.exists(p -> p.left == 0 && p.kept == 1));"),
            claiming(
                    "by a step claim, before",
                    "spec.step(\"safe\", (before, after) -> before.forAll(p -> p.left > 0 || p.kept == 0));"),
            claiming(
                    "by a step claim, after",
                    "spec.step(\"safe\", (before, after) -> before.forAll(p -> p.left > 0 || after.at(p).kept == 0));"),
            // the first initial state stands for its class, and with it the claim never reads the field
            claiming(
                    "by a claim, for some initial states",
                    "spec.property(\"safe\", (init, now) -> now.forAll(p -> p.left > 0 || init.none(q -> q.kept == 1) || p.kept == 0));"),
            new Sketch(
                    "by a claim, in the initial state of one process",
                    "int kept; int left; int seen;",
                    "kept = input; left = 9 - 4 * id().index();",
                    "",
                    "left = Math.max(0, left - 1); if (left == 0 && id().index() == 1) seen = 1;",
                    "spec.property(\"safe\", (init, now) -> now.forAll(p -> p.seen == 0 || init.at(p).kept == 0));"),
            late(
                    "by an assumption",
                    "",
                    "out.broadcast(1);",
                    "if (left == 0 && in.isEmpty()) seen = 1;",
                    NEVER_ONE
                            + "spec.assume(\"heard\", g -> g.forAll(p -> p.left == 0 && p.kept == 1 || g.heardCount(p) > 0));"));

    @Tag("medium")
    @Test
    void a_field_that_is_read_late_gives_the_verdict_of_the_reference() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        Sketch.compiled(READ_LATE, folder).forEach((name, protocol) -> {
            Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, 9);
            assertThat(expected).as(name).containsOnlyKeys("safe");

            softly.assertThat(Sketch.depths(
                            Sketch.explored(protocol, Sketch.among(2).withRounds(9))))
                    .as(name)
                    .isEqualTo(expected);
        });
        softly.assertAll();
    }

    @Tag("medium")
    @Test
    void a_send_that_resets_a_dead_field_is_refused() throws Exception {
        Protocol<?> protocol = Sketch.compiled(List.of(late("", "", "if (left == 0) kept = 0;", "", NEVER_ONE)), folder)
                .get("");

        assertThatThrownBy(() -> Sketch.explored(protocol, Sketch.among(2)))
                .hasMessageContaining("send changed the state");
    }

    @Tag("medium")
    @Test
    void a_stale_read_counts_also_if_the_last_claim_of_the_search_catches_it() throws Exception {
        Protocol<?> protocol = Sketch.compiled(
                        List.of(late(
                                "",
                                "int peek() { try { return kept; } catch (RuntimeException e) { return 0; } }",
                                "",
                                "",
                                "spec.property(\"safe\", g -> g.none(p -> p.left == 0 && p.peek() == 1));")),
                        folder)
                .get("");

        assertThat(Sketch.depths(Sketch.explored(protocol, Sketch.among(2).withRounds(5))))
                .isEqualTo(Map.of("safe", 5));
    }

    @Tag("medium")
    @Test
    void a_claim_about_other_initial_states_of_a_class_reads_in_every_round_of_the_phase() throws Exception {
        Protocol<?> protocol = Sketch.compiledSources(List.of("""
        import dev.earshot.specs.*;
        import java.util.*;
        public class SELF extends DecidingProcess<Integer, Integer> {
            int x; int kept; int hot; int left = 3;
            protected void init(Integer input) { x = input; }
            protected List<Round<?>> rounds() { return List.of(new Write(), new Carry(), new Clear()); }
            abstract class Silent extends Round<Integer> { public void send(Outbox<Integer> out) {} }
            class Write extends Silent { public void update(Mailbox<Integer> in) { kept = coin() ? x : 0; } }
            class Carry extends Silent { public void update(Mailbox<Integer> in) { if (left > 0) left--; else hot = 1; } }
            class Clear extends Silent { public void update(Mailbox<Integer> in) { kept = 0; hot = 0; } }
            static final class Claims implements Specification<SELF> {
                public void specify(Spec<SELF> spec) {
                    spec.property("safe", (init, now) -> now.forAll(p -> p.hot == 0 || init.none(q -> q.x == 1) || p.kept == 0));
                }
            }
        }
        """), folder).get(0);

        assertThat(Sketch.depths(Sketch.explored(protocol, Sketch.among(2)))).isEqualTo(Map.of("safe", 11));
    }

    @Tag("medium")
    @Test
    void a_copy_that_does_not_repeat_the_first_rounds_is_given_up() throws Exception {
        Protocol<?> loaded = Sketch.compiled(
                        List.of(reading("", "", "seen = kept; } if (coin()) { kept = 1 - kept;")), folder)
                .get("");
        Protocol<?> edited =
                Sketch.compiled(List.of(reading("", "", "")), folder).get("");
        Files.copy(
                classFile(edited.rounds().get(0)),
                classFile(loaded.rounds().get(0)),
                StandardCopyOption.REPLACE_EXISTING);

        Exploration exploration = Explorer.explore(loaded, Sketch.among(2).withRounds(9), new SearchScale(5, 0, 0, 0));

        assertThat(Sketch.depths(exploration)).isEqualTo(Map.of("safe", 5));
    }

    private static Path classFile(Class<?> type) throws Exception {
        return Path.of(type.getResource(type.getName() + ".class").toURI());
    }

    @Tag("medium")
    @Test
    void output_enough_and_good_phases_count_as_readers() throws Exception {
        Map<String, Protocol<?>> protocols = Sketch.compiled(
                List.of(
                        claiming("by nothing", NEVER_ONE),
                        late(
                                "by enough",
                                "",
                                "",
                                "} public boolean enough(Mailbox<Integer> in) { return left > 0 || 1 / (1 - kept) > 0;",
                                NEVER_ONE),
                        claiming(
                                "by a goal",
                                "spec.termination(\"ends\").then(\"safe\", g -> g.none(p -> p.left == 0 && p.kept == 1));"),
                        claiming(
                                "by a start",
                                "spec.termination(\"ends\").from(\"late\", g -> g.exists(p -> p.left == 0 && p.kept == 1)).then(\"never\", g -> false);")),
                folder);
        Protocol<?> byOutput = Sketch.compiledSources(List.of("""
            import dev.earshot.specs.*;
            import java.util.*;
            public class SELF extends RoundProcess<Integer, Integer> {
                int kept; int left = 5;
                protected void init(Integer input) { kept = input; }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                protected Optional<Integer> output() { return Optional.of(left > 0 ? 0 : 1 / (1 - kept)); }
                class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) {}
                    public void update(Mailbox<Integer> in) { left = Math.max(0, left - 1); }
                }
            }
            """), folder).get(0);

        assertThat(Sketch.searched(protocols.get("by nothing"), Sketch.among(2))
                        .search()
                        .size())
                .isEqualTo(6);
        assertThatThrownBy(() -> Sketch.explored(protocols.get("by enough"), Sketch.among(2)))
                .hasMessageContaining("enough threw ArithmeticException");
        assertThat(Sketch.explored(protocols.get("by a goal"), Sketch.among(2)))
                .isInstanceOf(Exploration.Refuted.class);
        assertThat(Sketch.explored(protocols.get("by a start"), Sketch.among(2)))
                .isInstanceOf(Exploration.Refuted.class);
        assertThat(Sketch.depths(Sketch.explored(byOutput, Sketch.among(2)))).isEqualTo(Map.of("definedness", 5));
    }

    /** Keeps the size of its last mailbox, which nothing reads. */
    static final class Noisy extends DecidingProcess<Integer, Integer> {
        int x;
        int noise;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                noise = in.size();
                if (in.isComplete()) {
                    x = in.min();
                }
            }
        }
    }

    private static Protocol<Noisy> noisy() {
        return Protocol.of(Noisy::new, spec -> spec.property("small", g -> g.forAll(p -> p.x < 2)));
    }

    @Test
    void a_field_that_nothing_reads_is_forgotten_and_named() {
        Exploration exploration = Sketch.explored(noisy(), Sketch.among(3));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.summary().tally().nodes()).isEqualTo(4);
        assertThat(exploration.summary().notes())
                .contains(
                        "states forget [noise] where nothing reads them before they are written again; every read was traced");
    }

    @Tag("medium")
    @Test
    void a_search_whose_first_round_was_costly_does_not_start_again() throws Exception {
        String update = "if (!done) for (int i = 0; i < %d; i++) noise += coin() ? 1 : 0; done = true;";
        Map<String, Protocol<?>> protocols = Sketch.compiled(
                List.of(
                        new Sketch(
                                "cheap", "int noise; boolean done;", "", "out.broadcast(0);", update.formatted(3), ""),
                        new Sketch(
                                "costly",
                                "int noise; boolean done;",
                                "",
                                "out.broadcast(0);",
                                update.formatted(14),
                                "")),
                folder);
        SearchScale scale = new SearchScale(10, 0, 0, SearchScale.USUAL.successors());

        protocols.forEach((name, protocol) -> assertThat(new Searches<>(Setup.of(protocol, Sketch.among(3)), scale)
                        .run()
                        .plan()
                        .isLarge())
                .as(name)
                .isEqualTo(name.equals("cheap")));
    }

    @Test
    void a_small_search_keeps_all_fields() {
        assertThat(new Searches<>(Setup.of(noisy(), Sketch.among(3)))
                        .run()
                        .plan()
                        .trace())
                .isNull();
    }
}
