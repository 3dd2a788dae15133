package dev.earshot.verifier.report.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StepwiseEvaluatorTest {
    private static final HeardOfSets ALL = HeardOfSets.complete(1);
    private static final HeardOfSets NONE = HeardOfSets.silent(1);

    /** Counts the messages that it gets; from 9 on it needs one in each round. */
    static final class Counter extends DecidingProcess<Integer, Integer> {
        int count;

        @Override
        public void init(Integer input) {
            count = input;
        }

        @Override
        public List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                count += count < 9 ? in.size() : in.min();
            }
        }
    }

    /** The second good round fails from every count but 1. */
    private static final Protocol<Counter> TWO_ROUNDS = Protocol.of(
            Counter::new,
            spec -> spec.termination("counts")
                    .when(PerRound.complete())
                    .then("some", g -> g.forAll(p -> p.count > 0))
                    .when(PerRound.complete())
                    .then("two", g -> g.forAll(p -> p.count == 2)));

    private static String firstRow(Protocol<?> protocol, Schedule schedule) {
        return RunView.execute(protocol, schedule).steps().stream()
                .map(step -> step.truths().get(0).status())
                .toList()
                .toString();
    }

    private static List<List<Object>> state(int count) {
        return List.of(Arrays.asList(Lockstep.start(TWO_ROUNDS, List.of(count)).values()[0]));
    }

    private static Schedule from(int count, HeardOfSets... rounds) {
        Schedule plain = Runs.schedule(TWO_ROUNDS, List.of(0), rounds);
        Moment start = new Moment(1, PidSet.all(1), state(0), state(count));
        return new Schedule(
                plain.protocol(),
                plain.parameters(),
                plain.inputs(),
                List.of(),
                List.of(),
                plain.rounds(),
                Optional.of(start));
    }

    @Test
    void good_phases_are_watched_after_others_have_failed() {
        assertThat(firstRow(TWO_ROUNDS, Runs.schedule(TWO_ROUNDS, List.of(0), ALL, ALL, ALL, ALL, ALL)))
                .isEqualTo("[NOT_ASKED, NOT_ASKED, TRUE, FALSE, FALSE, FALSE]");
    }

    @Test
    void good_phases_end_where_their_claim_throws() {
        Protocol<Counter> protocol = Protocol.of(
                Counter::new,
                spec -> spec.termination("counts")
                        .from("none", g -> g.forAll(p -> p.count == 0))
                        .then("partial", g -> g.forAll(p -> 1 / (p.count - 1) < 0)));

        assertThat(firstRow(protocol, Runs.schedule(protocol, List.of(0), ALL, ALL)))
                .isEqualTo("[NOT_ASKED, THREW, NOT_ASKED]");
    }

    @Test
    void the_counterexample_to_a_later_good_round_shows_its_termination_as_false() {
        assertThat(firstRow(TWO_ROUNDS, from(5, ALL))).isEqualTo("[NOT_ASKED, FALSE]");
        assertThat(firstRow(TWO_ROUNDS, from(5, NONE))).isEqualTo("[NOT_ASKED, NOT_ASKED]");
        assertThat(firstRow(TWO_ROUNDS, from(0, ALL))).isEqualTo("[NOT_ASKED, NOT_ASKED]");
        assertThat(firstRow(TWO_ROUNDS, Runs.schedule(TWO_ROUNDS, List.of(5), ALL)))
                .isEqualTo("[NOT_ASKED, NOT_ASKED]");
    }

    @Test
    void a_round_that_is_added_to_such_a_counterexample_is_not_taken_for_that_good_round() {
        assertThat(Trace.execute(TWO_ROUNDS, from(5, ALL), "two").violation()).isPresent();
        assertThat(Trace.execute(TWO_ROUNDS, from(1, ALL, NONE, ALL), "two").violation())
                .isEmpty();
    }

    @Test
    void a_round_whose_update_throws_is_held_against_the_assumptions() {
        Protocol<Counter> protocol = Protocol.of(Counter::new, spec -> spec.assume(PerRound.nonEmpty()));

        assertThat(firstRow(protocol, Runs.schedule(protocol, List.of(9), ALL, NONE, ALL)))
                .isEqualTo("[NOT_ASKED, TRUE, FALSE]");
    }
}
