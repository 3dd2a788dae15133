package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;

/** Has the prover and the explorer judge one algorithm, whose false claims have names that begin with "false". */
final class Verdicts {
    private Verdicts() {}

    static void areAsNamed(Protocol<?> protocol, int n) {
        Report report = verified(protocol);
        List<ClaimResult> explored = Explorer.explore(
                        protocol, ExplorationOptions.of(n).withRounds(4))
                .summary()
                .claims();

        assertThat(report.refusals()).isEmpty();
        assertThat(report.claims())
                .isNotEmpty()
                .allSatisfy(claim -> assertThat(claim.verdict())
                        .as(claim.name())
                        .isInstanceOf(claim.name().startsWith("false") ? Verdict.Refuted.class : Verdict.Proved.class));
        assertThat(explored)
                .allSatisfy(claim -> assertThat(claim.outcome())
                        .as(claim.claim())
                        .isEqualTo(
                                claim.claim().startsWith("false")
                                        ? ClaimResult.Outcome.REFUTED
                                        : ClaimResult.Outcome.HOLDS));
    }

    static Verdict.Refuted refutation(Protocol<?> protocol, String name) {
        Report report = verified(protocol);
        assertThat(report.refusals()).isEmpty();
        Verdict verdict = report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow()
                .verdict();
        assertThat(verdict).isInstanceOf(Verdict.Refuted.class);
        return (Verdict.Refuted) verdict;
    }

    private static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier(200).verify(protocol);
    }
}
