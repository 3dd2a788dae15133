package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.toy.ToyAte;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleEditsTest {
    private static final HeardOfSets ALL = HeardOfSets.complete(3);
    private static final Schedule SCHEDULE = new Schedule(
            ToyOneThirdRule.class.getName(), Map.of(), List.of(3, 1, 2), List.of(), List.of(), List.of(ALL, ALL, ALL));

    @Test
    void an_edited_schedule_is_executed_and_the_run_goes_on_from_its_end() {
        Protocol<?> protocol = Protocol.of(() -> new ToyOneThirdRule<Integer>());
        Schedule schedule = SCHEDULE;

        // region edit
        Schedule edited = schedule.first(1).withRound(0, HeardOfSets.silent(3)).then(HeardOfSets.complete(3));
        Lockstep<?> run = edited.execute(protocol);
        run.step(HeardOfSets.complete(3));
        // endregion

        assertThat(edited.rounds()).containsExactly(HeardOfSets.silent(3), ALL);
        assertThat(edited.execute(protocol).output(Pid.of(0))).isEmpty();
        assertThat(run.output(Pid.of(0)).orElseThrow()).isEqualTo(1);
    }

    @Test
    void the_coordinators_before_the_one_that_is_set_still_take_turns() {
        assertThat(SCHEDULE.withCoordinator(2, Pid.of(0)).coordinators())
                .containsExactly(Pid.of(0), Pid.of(1), Pid.of(0));
    }

    @Test
    void an_alteration_into_what_is_sent_is_dropped_and_the_others_stay() {
        Protocol<?> protocol = Protocol.of(() -> new ToyAte<Integer>(1, 1, 1));
        Altered lie = new Altered(Pid.of(0), Pid.of(2), 7);
        Schedule schedule = SCHEDULE.withRound(0, ALL.altering(List.of(new Altered(Pid.of(0), Pid.of(1), 7), lie)))
                .withInputs(List.of(3, 7, 2));

        assertThatThrownBy(() -> schedule.execute(protocol)).isInstanceOf(Lockstep.Unalterable.class);
        assertThat(schedule.withoutImpossibleAlterations(protocol)
                        .rounds()
                        .get(0)
                        .altered())
                .containsExactly(lie);
    }

    @Test
    void an_edit_that_does_not_fit_is_refused() {
        assertThatThrownBy(() -> SCHEDULE.withRound(3, ALL))
                .hasMessage(
                        "there is no round at index 3 in a schedule of 3; indices count from 0, and then() adds rounds");
        assertThatThrownBy(() -> SCHEDULE.then(HeardOfSets.complete(2)))
                .hasMessage("heard-of sets of 2 processes given to a schedule of 3");
        assertThatThrownBy(() -> SCHEDULE.withInputs(List.of(1)))
                .hasMessage("1 inputs given to a schedule of 3 processes; each has one");
        assertThatThrownBy(() -> SCHEDULE.withCoordinator(-1, Pid.of(0)))
                .hasMessage("coordinator number -1 cannot be set; the numbers are 0..1048576");
        assertThatThrownBy(() -> SCHEDULE.withCoins(0, Pid.of(3), List.of(true)))
                .hasMessage("p3 is not among p0..p2");
    }
}
