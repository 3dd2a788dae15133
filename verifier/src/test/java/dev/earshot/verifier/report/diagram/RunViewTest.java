package dev.earshot.verifier.report.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.diagram.RunStep.Fate;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunViewTest {
    private static final Pid P0 = Pid.of(0);
    private static final Pid P1 = Pid.of(1);
    private static final Pid P2 = Pid.of(2);

    /** Tells each process its position, and keeps a toss. */
    static final class Tosser extends CoordinatedProcess<Integer, Integer> {
        boolean heads;

        @Override
        public void init(Integer input) {}

        @Override
        public List<Round<?>> rounds() {
            return List.of(new Toss());
        }

        final class Toss extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.sendEach(Pid::index);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heads = coin();
            }
        }
    }

    @Test
    void a_process_that_is_heard_of_need_not_have_sent() {
        RunStep collect = RunView.of(Runs.phase()).steps().get(1);

        assertThat(List.of(collect.fate(P0, P0), collect.fate(P1, P0), collect.fate(P0, P1), collect.fate(P0, P2)))
                .containsExactly(Fate.DELIVERED, Fate.LOST, Fate.SILENT, Fate.ABSENT);
        assertThat(collect.message(P0, P1)).isEmpty();
    }

    @Test
    void coins_coordinators_and_each_receivers_message_are_those_of_the_execution() {
        Protocol<Tosser> protocol = Protocol.of(Tosser::new);
        Schedule schedule = Runs.schedule(protocol, List.of(0, 0), HeardOfSets.complete(2))
                .withCoordinator(0, P1)
                .withCoins(0, P0, List.of(true))
                .withCoins(0, P1, List.of(false));

        RunStep step = RunView.execute(protocol, schedule).steps().get(1);

        assertThat(step.coordinators()).isEqualTo(PidSet.of(P1));
        assertThat(step.coordinatorNumbers()).containsExactly(0);
        assertThat(step.cells()).map(ProcessStep::coins).containsExactly(List.of(true), List.of(false));
        assertThat(step.message(P0, P0)).contains("0");
        assertThat(step.message(P0, P1)).contains("1");
    }

    @Test
    void every_claim_and_assumption_has_a_truth_at_every_round_also_after_one_is_false() {
        RunView run = Runs.disagreement();

        assertThat(run.steps().get(0).truths())
                .map(ClaimEvaluation::name)
                .containsExactly("non-empty", "agreement", "rounds pass", "partial", "late");
        assertThat(run.steps())
                .map(step -> step.truths().stream()
                        .map(ClaimEvaluation::status)
                        .toList()
                        .toString())
                .containsExactly(
                        "[NOT_ASKED, TRUE, NOT_ASKED, TRUE, FALSE]",
                        "[FALSE, TRUE, TRUE, THREW, FALSE]",
                        "[FALSE, FALSE, TRUE, TRUE, FALSE]",
                        "[TRUE, FALSE, TRUE, TRUE, TRUE]");
        assertThat(run.steps().get(2).truths().get(1).witnesses()).containsExactly(P0, P1);
    }

    @Test
    void no_message_is_shown_of_states_that_the_code_does_not_reach_again() {
        Trace real = Runs.phase();
        Schedule other = real.schedule().withInputs(List.of("x", "y", "z"));

        RunView run = RunView.of(
                new Trace(other, real.fields(), real.states(), real.violation(), real.protocol(), real.loop()));

        assertThat(RunView.of(real).source()).isNotEqualTo(RunView.Source.STATES_ONLY);
        assertThat(run.source()).isEqualTo(RunView.Source.STATES_ONLY);
        assertThat(RunTable.of(run, StepRange.all(run)))
                .contains("x=c", "1 Collect", "heard p0 p2; not heard p1")
                .doesNotContain("sends");
    }

    @Test
    void the_table_says_what_was_sent_lost_and_changed() {
        assertThat(RunTable.of(Runs.phase())).isEqualTo("""
                  round         | p0                              | p1                              | p2
                  init          | x=c ts=0                        | x=a ts=0                        | x=b ts=0
                  1 Collect     | sends (x=c ts=0) to p0          | sends (x=a ts=0) to p0          | sends (x=b ts=0) to p0
                    coord p0    | got p0 p2; lost p1              |                                 |
                                | vote=c commit=true              |                                 |
                  2 Propose     | sends c to all                  |                                 |
                                | got p0; ts=1                    | got p0; x=c ts=1                | got p0; x=c ts=1
                  3 Acknowledge | sends true to p0                | sends true to p0                | sends true to p0
                                | got all; ready=true             |                                 |
                  4 Decide      | sends c to all                  |                                 |
                                | got p0                          | got p0; decided=true decision=c | lost p0
                                | vote=- commit=false ready=false | outputs c                       |
                                | decided=true decision=c         |                                 |
                                | outputs c                       |                                 |
                """);
    }

    @Test
    void the_table_shows_what_was_altered_and_what_threw() {
        assertThat(RunTable.of(Runs.altered())).contains("got p0; p1 altered to 7");
        assertThat(RunTable.of(Runs.throwing())).contains("lost all", "throws NoSuchElementException");
    }

    @Test
    void a_run_too_wide_for_columns_has_a_line_for_each_process() {
        List<String> inputs = IntStream.range(0, 30).mapToObj(p -> "v" + p).toList();
        Trace trace = Runs.lastVoting(inputs, HeardOfSets.complete(30));

        assertThat(RunTable.of(trace).lines())
                .allMatch(line -> line.length() <= 120)
                .anyMatch(line -> line.startsWith("    p29  sends (x=v29 ts=0) to p0"));
    }

    @Test
    void equal_neighbours_in_a_large_group_share_a_column() {
        List<String> inputs = List.of("a", "a", "a", "a", "b", "b", "b", "b", "b");

        assertThat(RunTable.of(Runs.lastVoting(inputs, HeardOfSets.complete(9))))
                .isEqualTo("""
                  round      | p0                          | p1..p3 (3)             | p4..p8 (5)
                  init       | x=a ts=0                    | x=a ts=0               | x=b ts=0
                  1 Collect  | sends (x=a ts=0) to p0      | sends (x=a ts=0) to p0 | sends (x=b ts=0) to p0
                    coord p0 | got all; vote=a commit=true |                        |
                """);
    }

    @Test
    void a_process_that_hears_others_than_its_neighbours_has_a_column_of_its_own() {
        HeardOfSets all = HeardOfSets.complete(9);
        Trace trace = Runs.lastVoting(Collections.nCopies(9, "a"), all, all.with(Pid.of(5), PidSet.empty()));

        assertThat(RunTable.of(trace).lines().findFirst().orElseThrow().split(" +\\| "))
                .containsExactly("  round", "p0", "p1..p4 (4)", "p5", "p6..p8 (3)");
    }

    @Test
    void a_value_cannot_move_the_cursor() {
        assertThat(RunTable.of(Runs.lastVoting(List.of("a\nb\u001b[2J")))).contains("x=a\\nb\\u001b[2J");
    }
}
