package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunStoryTest {
    /** Counts up from its input, and decides each value from 3 on. */
    static final class Counter extends DecidingProcess<Integer, Integer> {
        int x;
        List<Integer> seen = new ArrayList<>();

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        private int next() {
            return x + 1;
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                seen.add(x);
                x = next();
                if (x >= 3) {
                    decide(x);
                }
            }
        }
    }

    private static Trace run(Specification<Counter> claims, String broken, Object... inputs) {
        List<HeardOfSets> rounds = Collections.nCopies(4, HeardOfSets.complete(inputs.length));
        Schedule schedule =
                new Schedule(Counter.class.getName(), Map.of(), List.of(inputs), List.of(), List.of(), rounds);
        return Trace.execute(Protocol.of(Counter::new, claims), schedule, broken);
    }

    private static String at(String statement) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/java/dev/earshot/verifier/report/RunStoryTest.java"));
        return "   RunStoryTest.java:"
                + (lines.stream().map(String::strip).toList().indexOf(statement) + 1);
    }

    @Test
    void a_disagreement_says_who_decided_what_and_names_the_line_that_decided() throws IOException {
        Trace run = run(spec -> spec.property("agreement", Consensus.agreement()), "agreement", 0, 1);

        assertThat(RunStory.sentences(run))
                .containsExactly(
                        "p0 decided 3 in round 3; p1 decided 4 in round 3",
                        "first bad assignment: p0 sets decision=3 in round 3" + at("decide(x);"));
    }

    @Test
    void the_assignment_is_that_which_breaks_the_first_invariant_and_not_a_line_of_its_operand() throws IOException {
        Trace run = run(
                spec -> {
                    spec.invariant("small", g -> g.forAll(p -> p.x < 2));
                    spec.property("undecided", g -> g.none(p -> p.decided()));
                },
                "undecided",
                0);

        assertThat(RunStory.sentences(run))
                .containsExactly(
                        "p0 decided 3 in round 3", "first bad assignment: p0 sets x=2 in round 2" + at("x = next();"));
    }

    @Test
    void a_collection_that_is_changed_in_place_is_found_and_unrelated_decisions_are_not_told() throws IOException {
        Trace run = run(spec -> spec.property("short", g -> g.forAll(p -> p.seen.size() < 2)), "short", 5);

        assertThat(RunStory.sentences(run))
                .containsExactly("first bad assignment: p0 sets seen=[5,6] in round 2" + at("seen.add(x);"));
    }

    @Test
    void a_process_whose_change_does_no_harm_is_not_blamed() throws IOException {
        Trace run = run(spec -> spec.property("no two", g -> g.count(p -> p.x == 2) == 0), "no two", 0, 1);

        assertThat(RunStory.sentences(run))
                .containsExactly("first bad assignment: p1 sets x=2 in round 1" + at("x = next();"));
    }

    @Test
    void nor_is_it_where_the_harm_takes_two() {
        Trace run = run(spec -> spec.property("one two", g -> g.count(p -> p.x == 2) < 2), "one two", 0, 1, 1);

        assertThat(RunStory.of(run)).contains("first bad assignment: p1 sets x=2 in round 1");
    }

    @Test
    void nor_are_two_whose_changes_are_right_together() {
        Trace run = run(
                spec -> spec.property("turns", g -> g.count(p -> p.x == 1) == 1 && g.none(p -> p.x > 5)),
                "turns",
                1,
                0,
                5);

        assertThat(RunStory.of(run)).contains("first bad assignment: p2 sets x=6 in round 1");
    }

    @Test
    void a_later_assignment_is_not_called_the_first() {
        Trace run = run(
                spec -> {
                    spec.invariant("at the start", g -> g.forAll(p -> p.x == 0 && p.seen.isEmpty()));
                    spec.property("undecided", g -> g.none(p -> p.decided()));
                },
                "undecided",
                0);

        assertThat(RunStory.sentences(run)).containsExactly("p0 decided 3 in round 3");
    }

    /** Fills an array in two statements, and sets a number through a method. */
    static final class Filler extends DecidingProcess<Integer, Integer> {
        int[] slots = new int[2];
        int level;
        int chosen;
        int switched;

        @Override
        protected void init(Integer input) {}

        private void raise(int to) {
            level = to;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Fill());
        }

        final class Fill extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                slots[0] = 7;
                slots[1] = 1;
                raise(1);
                raise(7);
                chosen = level > 1
                        // each branch has a line of its own
                        ? Math.abs(level)
                        : level < 0 ? 1 : 0;
                switched = switch (level) {
                    case 7 -> 7;
                    case 8 -> 1;
                    default -> 0;
                };
            }
        }
    }

    private static String storyOfFiller(StateClaim<Filler> claim) {
        Schedule schedule = new Schedule(
                Filler.class.getName(), Map.of(), List.of(0), List.of(), List.of(), List.of(HeardOfSets.complete(1)));
        return RunStory.of(
                Trace.execute(Protocol.of(Filler::new, spec -> spec.property("small", claim)), schedule, "small"));
    }

    @Test
    void each_line_that_changes_an_array_is_named() throws IOException {
        assertThat(storyOfFiller(g -> g.forAll(p -> p.slots[0] < 5)))
                .endsWith(at("slots[0] = 7;") + ", " + at("slots[1] = 1;").strip() + "\n");
    }

    @Test
    void a_line_of_another_method_comes_with_its_call() throws IOException {
        assertThat(storyOfFiller(g -> g.forAll(p -> p.level < 5)))
                .endsWith("round 1" + at("level = to;") + ", " + at("raise(7);").strip() + "\n");
    }

    @Test
    void a_value_from_one_of_several_branches_is_not_blamed_on_the_last() throws IOException {
        assertThat(storyOfFiller(g -> g.forAll(p -> p.chosen < 5))).endsWith(at("chosen = level > 1") + "\n");
        assertThat(storyOfFiller(g -> g.forAll(p -> p.switched < 5)))
                .endsWith(at("switched = switch (level) {") + "\n");
    }

    @Test
    void the_lemma_of_consensus_is_explained() {
        assertThat(RunStory.of(run(spec -> Consensus.claim(spec, p -> p.x), "values are inputs", 0)))
                .contains("Consensus.claim states this lemma for validity");
    }

    @Test
    void a_termination_says_who_has_not_decided() {
        Trace run = run(
                spec -> spec.termination("ends").when(PerRound.majority()).then("done", Consensus.allDecided()),
                "ends: done",
                0,
                5);

        assertThat(RunStory.sentences(run)).containsExactly("p0 has not decided after the good rounds");
    }
}
