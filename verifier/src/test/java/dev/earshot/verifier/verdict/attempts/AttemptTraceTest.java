package dev.earshot.verifier.verdict.attempts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.verdict.attempts.Attempt.Kind;
import dev.earshot.verifier.verdict.attempts.Attempt.Result;
import dev.earshot.verifier.verdict.attempts.Attempt.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AttemptTraceTest {
    private final List<Attempt> told = new ArrayList<>();
    private final AttemptTrace trace = new AttemptTrace(Optional.of(told::add));

    private static Result add(AttemptTrace to, Result result) {
        to.add(Kind.SEARCH, "any", "claim", result, 1);
        return result;
    }

    @Test
    void an_attempt_has_the_stage_and_part_of_the_pipeline_unless_its_task_has_a_stage_of_its_own() {
        AttemptTrace following = trace.cancelledBy(() -> false);
        AttemptTrace beside = trace.at(Stage.RUNS);

        trace.inPart("Vote", () -> trace.during(Stage.ADVICE, () -> add(following, add(beside, Result.NONE))));
        add(following, Result.NONE);

        assertThat(told.stream().map(it -> it.stage() + " " + it.part()))
                .containsExactly("RUNS Vote", "ADVICE Vote", "PROOFS ");
    }

    @Test
    void cancelled_work_keeps_only_a_definite_result() {
        AttemptTrace cancelled = trace.cancelledBy(() -> true).at(Stage.RUNS).cancelledBy(() -> false);

        add(cancelled, Result.NONE);
        add(cancelled, Result.FOUND);
        add(trace, Result.NONE);

        assertThat(told).extracting(Attempt::result).containsExactly(Result.CANCELLED, Result.FOUND, Result.NONE);
    }

    @Test
    void each_strategy_has_a_name_of_its_own_that_begins_with_its_stage() {
        assertThat(ProofStrategy.TABLE)
                .allMatch(it -> it.name().startsWith(Attempt.word(it.stage()) + "/"))
                .extracting(ProofStrategy::name)
                .doesNotHaveDuplicates();
    }
}
