package blocks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.explore.Continuations;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.Goal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The blocks of docs/debug/replay.md, docs/debug/exploration.md and docs/reference/model.md, and two mains. */
class RunsTest {
    private static final HeardOfSets ALL = HeardOfSets.complete(3);

    private static Schedule schedule(Class<?> type, HeardOfSets... rounds) {
        return new Schedule(type.getName(), Map.of(), List.of(3, 1, 2), List.of(), List.of(), List.of(rounds));
    }

    @Test
    void an_edited_schedule_is_executed_and_the_run_goes_on_from_its_end() {
        Protocol<?> protocol = Protocol.of(() -> new OneThirdRule<Integer>());
        Schedule schedule = schedule(OneThirdRule.class, ALL, ALL, ALL);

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
    void a_run_is_continued_to_a_decision_after_a_lost_phase() {
        var protocol = Protocol.of(() -> new BriefLastVoting<Integer>());
        Schedule schedule = schedule(BriefLastVoting.class, HeardOfSets.silent(3), ALL);

        // region continue
        Continuation result = Continuations.find(protocol, schedule.first(1), new Goal.AllDecide());
        String table =
                result instanceof Continuation.Found found ? found.trace().table() : result.text();
        // endregion

        assertThat(result).isInstanceOf(Continuation.Found.class);
        assertThat(table.lines()).hasSize(2 + 8);
    }

    @Test
    void an_assumption_that_is_a_lambda_is_kept_by_every_sampled_round() {
        var protocol = Protocol.of(() -> new LastVoting<Integer>(), spec -> {
            // region assume
            spec.assume("everybody hears of the coordinator", g -> g.forAll(p -> g.heard(p, g.at(p.rotating(p.phase())))));
            // endregion
            spec.step(
                    "everybody has heard of the coordinator",
                    (before, after) -> before.forAll(p -> before.heard(p, before.at(p.rotating(p.phase())))));
        });

        var sample = Sampler.of(protocol, 3).runs(100).sample();

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.rounds()).isGreaterThan(100);
    }

    @Test
    void three_actors_decide_the_smallest_input() {
        assertThat(printedBy(() -> tutorial.DecideOnAkka.main(new String[0]))).containsPattern("(?m)^decided 1$");
    }

    @Test
    void a_counter_reads_what_another_member_added() {
        assertThat(printedBy(() -> Counter.main(new String[0]))).containsPattern("(?m)^5 at \\d+, read 5$");
    }

    private static String printedBy(Runnable main) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream usual = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            main.run();
        } finally {
            System.setOut(usual);
        }
        return printed.toString(UTF_8);
    }
}
