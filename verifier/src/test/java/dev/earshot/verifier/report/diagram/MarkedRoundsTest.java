package dev.earshot.verifier.report.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MarkedRoundsTest {
    /** Speaks if its input says so, and never finishes. */
    static final class Speaker extends RoundProcess<Boolean, Boolean> {
        boolean speaks;

        @Override
        protected void init(Boolean input) {
            speaks = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Say());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Say extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (speaks) {
                    out.broadcast(1);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static final Protocol<Speaker> PROTOCOL = Protocol.of(
            Speaker::new,
            spec -> spec.termination("ends")
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then("all speak", g -> g.forAll(p -> p.speaks)));

    private static final HeardOfSets ALL = HeardOfSets.complete(2);
    private static final HeardOfSets LOSSY = HeardOfSets.of(List.of(PidSet.all(2), PidSet.empty()));

    private static final Schedule SCHEDULE = new Schedule(
            Speaker.class.getName(),
            Map.of(),
            List.of(true, false),
            List.of(),
            List.of(),
            List.of(LOSSY, ALL, ALL, ALL));

    private static Trace lasso() {
        return Trace.execute(PROTOCOL, SCHEDULE, "").withLoop(3);
    }

    @Test
    void a_table_announces_the_good_rounds_and_lists_silent_senders_only_in_them() {
        assertThat(RunTable.of(Trace.execute(PROTOCOL, SCHEDULE))).isEqualTo("""
                  round | p0                                | p1
                  init  | speaks=true                       | speaks=false
                  1 Say | sends 1 to all; got p0            | lost p0
                  -- rounds 2 to 3 are good rounds of "ends" --
                  2 Say | sends 1 to all; got p0; silent p1 | got p0; silent p1
                  3 Say | sends 1 to all; got p0; silent p1 | got p0; silent p1
                  silent: in the heard-of set, but with no message for this process
                """);
    }

    @Test
    void a_round_in_which_nobody_sends_says_so_once() {
        Schedule quiet = new Schedule(
                Speaker.class.getName(), Map.of(), List.of(false, false), List.of(), List.of(), List.of(ALL, ALL));

        assertThat(RunTable.of(Trace.execute(PROTOCOL, quiet)).split("2 Say", -1)[1])
                .containsOnlyOnce("nobody sends")
                .doesNotContain("silent");
    }

    @Test
    void a_narrow_table_announces_a_loop() {
        assertThat(RunTable.of(lasso(), 34)).contains("""
                  -- round 4 can repeat forever without reaching the goal --
                  4 Say
                    p0  sends 1 to all; got p0
                        silent p1
                """);
    }

    @Test
    void a_part_of_a_table_that_begins_among_the_good_rounds_announces_them() {
        RunView run = RunView.of(Trace.execute(PROTOCOL, SCHEDULE));

        assertThat(RunTable.of(run, new StepRange(3, 3, PidSet.all(2))))
                .contains("  -- rounds 2 to 3 are good rounds of \"ends\" --\n  3 Say");
        assertThat(RunTable.of(run, new StepRange(0, 1, PidSet.all(2)))).doesNotContain("good", "silent");
    }

    @Test
    void a_run_that_goes_on_has_the_first_good_rounds_that_miss_their_goal() {
        assertThat(RunView.execute(PROTOCOL, SCHEDULE).marked())
                .containsExactly(new MarkedRounds(MarkedRounds.Kind.GOOD, 2, 3, "ends"));
    }

    @Test
    void a_page_and_a_picture_mark_the_good_rounds_and_the_loop() {
        RunView run = RunView.withTruths(lasso(), List.of());

        assertThat(RunPage.html(run, StepRange.all(run)))
                .contains("Rounds 2 to 3 are good rounds of", "Round 4 can repeat forever");
        assertThat(SpaceTimeSvg.file(run, StepRange.all(run)))
                .contains(".edge.loop{", "class=\"edge good-round\"", ">good round<")
                .containsOnlyOnce(">in the loop<");
    }
}
