package dev.earshot.verifier.pipeline.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.pipeline.verdicts.ResultVerdictsTest.Announcer;
import dev.earshot.verifier.pipeline.verdicts.ResultVerdictsTest.Echo;
import dev.earshot.verifier.pipeline.verdicts.ResultVerdictsTest.Shopper;
import dev.earshot.verifier.report.RootCauses;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A claim on results is not proved unless the stated claims are that make a run have one result. */
@Tag("medium")
class ResultPremisesTest {
    private static final Verdict RESTS_ON_STAYS = new Verdict.Given(List.of("stays"), true);

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static PairClaim<Announcer> staysInOtherWords() {
        return (before, after) ->
                before.forAll(p -> !p.hasHeard || (after.at(p).hasHeard && after.at(p).heard == p.heard));
    }

    private static Specification<Announcer> claiming(StateClaim<Announcer> agreement, PairClaim<Announcer> stays) {
        return spec -> {
            spec.invariant("agreement", agreement);
            spec.step("stays", stays);
        };
    }

    /** In each state the outputs are those of one announcement, but the next round may replace them. */
    static Stream<Specification<Announcer>> spellings() {
        return Stream.of(
                claiming(Consensus.agreement(), Consensus.irrevocability()),
                claiming(Consensus.agreement(), staysInOtherWords()),
                claiming(g -> g.distinct(p -> p.output()) <= 1, Consensus.irrevocability()),
                claiming(g -> g.exists(c -> g.forAll(p -> !p.hasHeard || p.heard == c.x)), staysInOtherWords()));
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void agreement_rests_on_a_refuted_irrevocability_even_if_only_agreement_is_asked_for(
            Specification<Announcer> claims) {
        Protocol<Announcer> protocol = Protocol.of(Announcer::new, claims);

        for (Set<String> asked : List.of(Set.<String>of(), Set.of("agreement"))) {
            Report report = ToyBudget.verifier().verify(protocol, asked);

            assertThat(verdict(report, "agreement")).isEqualTo(RESTS_ON_STAYS);
            assertThat(RootCauses.of(report).causes())
                    .extracting(ClaimReport::name)
                    .containsExactly("stays");
            assertThat(report.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void a_false_step_claim_that_says_something_else_is_no_premise() {
        Protocol<Announcer> protocol = Protocol.of(
                Announcer::new,
                claiming(
                        Consensus.agreement(),
                        (before, after) -> after.forAll(p -> p.output().isPresent())));

        assertThat(verdict(ToyBudget.verifier().verify(protocol), "agreement")).isInstanceOf(Verdict.Unknown.class);
        assertThat(ToyBudget.verifier().verify(protocol, Set.of("agreement")).claims())
                .extracting(ClaimReport::name)
                .doesNotContain("stays");
    }

    @Test
    void a_claim_that_compares_no_outputs_does_not_need_irrevocability() {
        Protocol<Announcer> protocol = Protocol.of(Announcer::new, spec -> {
            spec.step("inputs stay", (before, after) -> before.forAll(p -> p.x == after.at(p).x));
            spec.step("stays", Consensus.irrevocability());
        });

        Report report = ToyBudget.verifier().verify(protocol, Set.of("inputs stay"));

        assertThat(report.claims()).extracting(ClaimReport::name).doesNotContain("stays");
        assertThat(report.exitCode()).isZero();
    }

    private static <P extends RoundProcess<?, ?>> void claimConsensus(Spec<P> spec) {
        spec.property("agreement", Consensus.agreement());
        spec.step("stays", Consensus.irrevocability());
    }

    @Test
    void a_proof_of_told_results_rests_on_a_refuted_agreement() {
        Protocol<Echo> protocol = Protocol.of(Echo::new, spec -> {
            claimConsensus(spec);
            spec.property("own input", g -> g.forAll(p -> p.output().get() == p.x));
            spec.allowTelling();
        });

        Report report = ToyBudget.verifier().verify(protocol, Set.of("own input"));

        assertThat(verdict(report, "own input")).isEqualTo(new Verdict.Given(List.of("agreement"), true));
    }

    @Test
    void a_proof_of_computed_results_does_not() {
        Protocol<Echo> protocol = Protocol.of(Echo::new, spec -> {
            claimConsensus(spec);
            spec.property("own input", g -> g.forAll(p -> p.output().get() == p.x));
            spec.forbidTelling();
        });

        assertThat(verdict(ToyBudget.verifier().verify(protocol), "own input")).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void the_premises_of_an_invariant_are_verified_with_any_claim() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Shopper::new), Set.of("irrevocability"));

        assertThat(verdict(report, "agreement")).isInstanceOf(Verdict.Proved.class);
        assertThat(report.exitCode()).isZero();
    }
}
