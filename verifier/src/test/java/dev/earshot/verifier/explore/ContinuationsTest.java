package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyMisled;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.explore.question.Goal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ContinuationsTest {
    private static final Goal DISAGREE = new Goal.Break("agreement");

    private static Schedule run(Protocol<?> protocol, List<?> inputs, HeardOfSets... rounds) {
        return new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                List.copyOf(inputs),
                List.of(),
                List.of(),
                List.of(rounds));
    }

    private static ExplorationOptions steps(int n, long steps) {
        return Continuations.options(n).withBudget(new Budget(Long.MAX_VALUE, 1L << 28, Optional.empty(), steps));
    }

    @Test
    void the_given_rounds_stay_and_the_rest_of_the_phase_decides() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>());
        Schedule given = run(protocol, List.of(5, 7, 9), HeardOfSets.complete(3));

        var found = (Continuation.Found) Continuations.find(protocol, given, new Goal.AllDecide());

        assertThat(found.text()).isEqualTo("found a run with 3 more rounds; none is shorter");
        assertThat(found.trace().schedule().rounds())
                .containsExactlyElementsOf(Collections.nCopies(4, HeardOfSets.complete(3)));
        assertThat(found.trace().states())
                .startsWith(Trace.execute(protocol, given).states().get(0));
    }

    @Test
    void a_phase_that_has_failed_is_waited_out() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>());
        Schedule given = run(protocol, List.of(5, 7, 9), HeardOfSets.silent(3));

        assertThat(Continuations.find(protocol, given, new Goal.Reach("some process decides"))
                        .text())
                .isEqualTo("found a run with 7 more rounds; none is shorter");
    }

    @Test
    void the_example_of_the_manual_decides_after_a_lost_phase() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>());
        Schedule schedule = run(protocol, List.of(5, 7, 9), HeardOfSets.silent(3), HeardOfSets.complete(3));

        // region continue
        Continuation result = Continuations.find(protocol, schedule.first(1), new Goal.AllDecide());
        String table =
                result instanceof Continuation.Found found ? found.trace().table() : result.text();
        // endregion

        assertThat(table.lines()).hasSize(2 + 8);
    }

    @Test
    void a_correct_algorithm_has_no_run_of_any_length_against_agreement() {
        var protocol = Protocol.of(() -> new ToyOneThirdRule<Integer>());

        assertThat(Continuations.find(protocol, run(protocol, List.of(0, 1, 2, 1, 0, 1, 1)), DISAGREE))
                .isEqualTo(new Continuation.None(OptionalInt.empty()));
    }

    @Test
    void a_crash_in_the_given_rounds_counts_against_the_assumption() {
        var protocol = Protocol.of(() -> new ToyFloodMin(1, 0));
        Schedule fresh = run(protocol, List.of(0, 1, 1));
        var patient = Protocol.of(() -> new ToyFloodMin(1, 1));
        HeardOfSets crash = HeardOfSets.complete(3).with(Pid.of(2), PidSet.of(Pid.of(1), Pid.of(2)));
        Schedule crashed = run(patient, List.of(0, 1, 1), crash);
        ExplorationOptions one = Continuations.options(3).withRounds(1);

        assertThat(Continuations.find(protocol, fresh, DISAGREE, one)).isInstanceOf(Continuation.Found.class);
        assertThat(Continuations.find(patient, crashed, DISAGREE, one).text())
                .isEqualTo("no such run exists within 1 more round");
        assertThat(Continuations.find(patient, crashed, DISAGREE, one.withoutAssumptions("synchronous-crash(f)")))
                .isInstanceOf(Continuation.Found.class);
    }

    @Test
    void so_does_a_process_that_an_edited_state_has_lost() {
        var protocol = Protocol.of(() -> new ToyFloodMin(1, 0));
        Schedule fresh = run(protocol, List.of(1, 0, 1));
        List<List<Object>> state = Trace.execute(protocol, fresh).states().get(0);
        Schedule edited = new Schedule(
                fresh.protocol(),
                fresh.parameters(),
                fresh.inputs(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(new Moment(0, PidSet.of(Pid.of(1), Pid.of(2)), state, state)));
        ExplorationOptions one = Continuations.options(3).withRounds(1);

        assertThat(Continuations.find(protocol, fresh, DISAGREE, one)).isInstanceOf(Continuation.Found.class);
        assertThat(Continuations.find(protocol, edited, DISAGREE, one)).isInstanceOf(Continuation.None.class);
    }

    @Test
    void lies_are_chosen_and_written_into_the_run() {
        var protocol = ToyMisled.protocol();
        Schedule given = run(protocol, protocol.someInputs(2), HeardOfSets.complete(2));

        var found = (Continuation.Found) Continuations.find(protocol, given, new Goal.Break("nobody is misled"));

        assertThat(found.added()).isEqualTo(1);
        assertThat(found.trace().schedule().rounds().get(1).altered()).isNotEmpty();
    }

    @Tag("medium")
    @Test
    void beyond_the_budget_a_sampled_run_is_not_called_the_shortest() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>(true));
        Schedule given = run(protocol, List.of(0, 1, 0, 1, 0, 1, 1));

        var found = (Continuation.Found) Continuations.find(protocol, given, DISAGREE, steps(7, 100_000));

        assertThat(found.text()).endsWith("more rounds; a shorter one may exist");
        assertThat(Trace.execute(protocol, found.trace().schedule(), "agreement")
                        .violation())
                .isPresent()
                .isEqualTo(found.trace().violation());
    }

    @Test
    void a_search_that_is_cut_or_cancelled_says_how_far_it_came() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>());
        Schedule given = run(protocol, List.of(0, 1, 0, 1));

        assertThat(Continuations.find(protocol, given, DISAGREE, steps(4, 2_000))
                        .text())
                .matches("no run was found, but one may exist: more than 2000 steps; there is none within \\d more"
                        + " rounds \\([\\d,]+ states explored\\)");
        assertThat(Continuations.find(
                        protocol, given, DISAGREE, steps(4, Long.MAX_VALUE).watchedBy(() -> true, progress -> {})))
                .isInstanceOfSatisfying(
                        Continuation.Undecided.class, it -> assertThat(it.why()).isEqualTo("cancelled"));
    }

    @Test
    void a_group_too_large_to_explore_is_sampled() {
        var protocol = Protocol.of(() -> new ToyOneThirdRule<Integer>());
        Schedule given = run(protocol, Collections.nCopies(40, 1));

        assertThat(Continuations.find(protocol, given, new Goal.AllDecide()).text())
                .isEqualTo("found a run with 1 more round; none is shorter");
    }

    @Test
    void an_unknown_claim_is_refused_with_the_known_ones() {
        var protocol = Protocol.of(() -> new ToyLastVoting<Integer>());
        Schedule given = run(protocol, List.of(0, 1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Continuations.find(protocol, given, new Goal.Break("agree")))
                .withMessage("there is no claim \"agree\" to break; there is \"agreement\", \"validity\","
                        + " \"irrevocability\", \"all decide\", \"definedness\"");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Continuations.find(protocol, given, new Goal.Reach("agreement")))
                .withMessage("there is no reachability claim \"agreement\"; there is \"some process decides\"");
    }
}
