package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A saved lasso keeps its loop, and is replayed whole if the loop holds of the present code. */
@NullMarked
class LassoReplayTest {
    private static final Path FROZEN = Path.of(
                    System.getProperty("basedir", "."), "src/test/resources/lassos/version-6.itf.json")
            .toAbsolutePath();

    @TempDir
    Path folder;

    /** Flips a bit in every round, and is never done. */
    public static final class Flipping extends RoundProcess<Boolean, Boolean> {
        boolean bit;

        @Override
        protected void init(Boolean input) {
            bit = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flip());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Flip extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(bit);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                bit = !bit;
            }
        }

        static final class Claims implements Specification<Flipping> {
            @Override
            public void specify(Spec<Flipping> spec) {
                spec.termination("ends")
                        .when(PerRound.complete())
                        .then("done", g -> g.forAll(p -> p.output().isPresent()));
            }
        }
    }

    /** Three rounds, of which the last two repeat. The first one refutes the termination. */
    private static String lasso() {
        Protocol<?> protocol = Protocol.of(Flipping.class, Map.of());
        Schedule schedule = new Schedule(
                Flipping.class.getName(),
                Map.of(),
                List.of(true),
                List.of(),
                List.of(),
                Collections.nCopies(3, HeardOfSets.complete(1)));
        return ItfWriter.write(protocol, Trace.execute(protocol, schedule, "").withLoop(1));
    }

    private Ran replay(String trace, String... options) throws IOException {
        Files.writeString(folder.resolve("lasso.itf.json"), trace);
        return Ran.in(
                folder,
                Stream.concat(Stream.of("replay", "lasso.itf.json"), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void a_lasso_is_shown_and_saved_whole_though_its_first_round_refutes_the_termination() throws IOException {
        Ran ran = replay(lasso(), "--save", "again.itf.json");

        assertThat(ran.out())
                .contains(
                        "REFUTED  Flipping.ends: done",
                        "  -- rounds 2 to 3 can repeat forever without reaching the goal --\n  2 Flip",
                        "  3 Flip",
                        "  for ever: the loop can repeat without ever reaching the goal of \"ends\"; no claim was checked after the violation in round 1\n")
                .endsWith(" for_ever=1 rounds=3 same=true\n");
        assertThat(ran.exit()).isEqualTo(1);
        assertThat(folder.resolve("again.itf.json")).hasContent(lasso());
    }

    @Test
    void an_edited_lasso_has_no_loop() throws IOException {
        assertThat(replay(lasso(), "--add", "1").out()).doesNotContain("forever", "lasso,", "differs");
        assertThat(replay(lasso(), "--edited").out()).contains("REFUTED").doesNotContain("forever", "lasso,");
    }

    @Test
    void a_lasso_that_the_code_no_longer_follows_has_no_loop() throws IOException {
        Ran ran = replay(lasso().replace("\"inputs\": [true]", "\"inputs\": [false]"));

        assertThat(ran.out()).contains("differs from what was recorded").doesNotContain("forever", "lasso,");
    }

    @Test
    void a_loop_beyond_the_rounds_is_refused() throws IOException {
        Ran ran = replay(lasso().replace("\"loop\": 1", "\"loop\": 3"));

        assertThat(ran.err()).contains("lasso.itf.json:", "the state that starts the loop");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void a_lasso_of_version_6_opens() {
        Ran ran = Ran.in(folder, "replay", FROZEN.toString());

        assertThat(ran.out()).contains("REPLAYED 1 round", "-- round 1 can repeat forever");
        assertThat(ran.out()).doesNotContain("undecided").endsWith(" for_ever=1 rounds=1 same=true\n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"BenOr", "ChandraToueg", "CoordUniformVoting"})
    void a_loop_repeats_with_its_coins_and_coordinators(String algorithm) throws IOException {
        assertThat(Ran.in(folder, "explore", algorithm, "--n", "3", "--always", "majority", "--out", "found")
                        .exit())
                .isEqualTo(1);

        try (Stream<Path> files = Files.list(folder.resolve("found"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(lasso -> assertThat(
                                    Ran.in(folder, "replay", lasso.toString()).out())
                            .contains(" for_ever=1 "));
        }
    }

    /** The lasso that explore finds for UniformVote, replayed with a piece of that class replaced. */
    private Ran replayedAfterEdit(String before, String after) throws IOException {
        String source = Files.readString(Repository.root().resolve("docs/examples/tutorial/UniformVote.java"))
                .replace("allDecided());", "allDecided()).times(2);");
        Path found = Javac.compiled(folder.resolve("found"), "tutorial.UniformVote", source);
        Ran explored = Ran.in(
                folder,
                "explore",
                "tutorial.UniformVote",
                "-cp",
                found.toString(),
                "--n",
                "4",
                "--always",
                "more-than(2/3)");
        assertThat(explored.exit()).isEqualTo(1);
        assertThat(source).contains(before);
        Path edited = Javac.compiled(folder.resolve("edited"), "tutorial.UniformVote", source.replace(before, after));
        return Ran.in(
                folder,
                "replay",
                "target/earshot/explore-UniformVote-all-decide-for-ever.itf.json",
                "-cp",
                edited.toString(),
                "--save",
                "again.itf.json");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int x;                     | int x;
            x = in.smallestMostOften() | x = phase() >= 2 && in.size() < 3 ? in.min() : in.smallestMostOften()
            Consensus.allDecided()     | g -> g.forAll(p -> p.x == 7)
            """)
    void a_lasso_exits_with_1_if_its_loop_holds_of_the_present_code(String before, String after) throws IOException {
        Ran ran = replayedAfterEdit(before, after);

        assertThat(ran.out())
                .contains("  for ever: the loop can repeat without ever reaching the goal of \"all decide\"\n")
                .endsWith(" for_ever=1 rounds=1 same=true\n");
        assertThat(ran.exit()).isEqualTo(1);
        assertThat(folder.resolve("again.itf.json")).content().contains("\"loop\": 0");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x = in.smallestMostOften() | x = phase() >= 2 ? in.min() : in.smallestMostOften()       | after round 3 the state is not the one in which it began
            x = in.smallestMostOften() | x = phase() % 40 == 39 ? in.min() : in.smallestMostOften() | after round 40 the state is not the one in which it began
            x = in.smallestMostOften() | x = phase() >= 5000 ? in.min() : in.smallestMostOften()    | later laps may differ, since they have other round numbers
            x = in.smallestMostOften() | x = System.nanoTime() == 7 ? 5 : in.smallestMostOften()    | the code may be nondeterministic
            x = in.smallestMostOften() | if (phase() == 3) throw new IllegalStateException(); x = in.smallestMostOften() | UniformVote.Vote.update of p0 in round 4 threw
            Consensus.allDecided()     | g -> g.forAll(p -> p.x >= 0)                               | it reaches the goal of "all decide" in round 1
            Consensus.allDecided()     | g -> g.phase() > 9                                         | it reaches the goal of "all decide" in round 10
            // region termination      | spec.assume(PerRound.uniform());                           | round 1 breaks the assumption
            // region termination      | spec.assume("early", g -> g.phase() < 4);                  | round 5 breaks the assumption "early"
            Consensus.claim(           | spec.property("any", g -> true); if (spec != null) return; Consensus.claim( | no termination is claimed
            """)
    void a_loop_that_an_edit_makes_false_is_dropped_though_the_states_are_as_recorded(
            String before, String after, String why) throws IOException {
        Ran ran = replayedAfterEdit(before, after);

        assertThat(ran.out())
                .contains("  differs from what was recorded: the loop is dropped: " + why)
                .doesNotContain("forever", "for ever")
                .endsWith(" same=false\n");
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(folder.resolve("again.itf.json")).content().doesNotContain("\"loop\"");
    }
}
