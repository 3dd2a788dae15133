package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LongPhaseTest {
    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

    @Tag("heavy")
    @Test
    void the_prover_does_not_fail_on_a_composed_goal_for_each_of_ten_rounds() {
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public Optional<Consumer<Attempt>> attempts() {
                return Optional.of(attempts::add);
            }
        };

        Report report = new Verifier(Options.usual(), progress, Reader.create())
                .inferring(true)
                .verify(Protocol.of(() -> new TenVotes(1, 1)));

        assertThat(report.exitCode()).isZero();
        assertThat(costlyFailures(Attempt.Stage.INFERENCE)).hasSizeLessThanOrEqualTo(1);
        assertThat(costlyFailures(Attempt.Stage.PROOFS)).noneMatch(goal -> goal.matches(".*Vote[4-9].*"));
    }

    private List<String> costlyFailures(Attempt.Stage stage) {
        return attempts.stream()
                .filter(it -> it.stage() == stage && it.kind() == Attempt.Kind.STRATEGY)
                .filter(it -> it.result() != Attempt.Result.PROVED && it.effort() > 1_000_000)
                .map(Attempt::subject)
                .distinct()
                .toList();
    }
}
