package dev.earshot.verifier.pipeline.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.crosscheck.CheckCoverage;
import dev.earshot.verifier.pipeline.crosscheck.CheckResult;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.crosscheck.RequiredCheck;
import dev.earshot.verifier.pipeline.search.Fuse;
import dev.earshot.verifier.pipeline.search.ProofModel;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.ReportNotes;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProofGateTest {
    private static final ClaimReport PROVED = claim("agreement", new Verdict.Proved(List.of()));
    private static final ClaimReport OPEN = claim("validity", new Verdict.Unknown("open", Optional.empty(), ""));

    private final Map<RequiredCheck, CheckResult> results = new EnumMap<>(RequiredCheck.class);

    ProofGateTest() {
        for (RequiredCheck row : RequiredCheck.values()) {
            results.put(row, new CheckResult.Passed(ReportNotes.NONE));
        }
    }

    private static ClaimReport claim(String name, Verdict verdict) {
        Place where = new Place("Toy", "Toy.java", 1);
        ObligationReport obligation = new ObligationReport(name, where, verdict, 0, Duration.ZERO, false);
        return new ClaimReport(name, "property", where, verdict, "", List.of(obligation));
    }

    private ProofGate.FinalVerdicts admitted(boolean wasCancelled) {
        return ProofGate.admit(List.of(PROVED, OPEN), new CheckResults(results, wasCancelled, new CheckCoverage()));
    }

    private static void assertWithheld(ProofGate.FinalVerdicts verdicts, String why) {
        assertThat(verdicts.areProofsWithheld()).isTrue();
        assertThat(verdicts.claims())
                .extracting(ClaimReport::verdict)
                .containsExactly(new Verdict.Unknown(why, Optional.empty(), ""), OPEN.verdict());
    }

    @ParameterizedTest
    @EnumSource
    void a_partial_result_lets_a_proof_through(RequiredCheck row) {
        results.put(row, CheckResult.skipped("too costly"));

        assertThat(admitted(false).claims()).containsExactly(PROVED, OPEN);
        assertThat(admitted(false).areProofsWithheld()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void a_row_without_a_result_is_an_error(RequiredCheck row) {
        results.remove(row);

        assertThatThrownBy(() -> admitted(false)).hasMessage("these cross-checks have no result: [" + row + "]");
    }

    @ParameterizedTest
    @EnumSource
    void the_evidence_of_a_contradiction_ends_the_verification_even_if_it_is_cancelled(RequiredCheck row) {
        AssertionError evidence = new AssertionError("a run breaks it");
        results.put(row, new CheckResult.Contradicted("a run breaks it", Optional.of(evidence)));

        assertThatThrownBy(() -> admitted(false)).isSameAs(evidence);
        assertThatThrownBy(() -> admitted(true)).isSameAs(evidence);
    }

    @ParameterizedTest
    @EnumSource
    void a_contradiction_that_the_report_shows_withholds_every_proof(RequiredCheck row) {
        results.put(row, new CheckResult.Contradicted("a solver objects", Optional.empty()));

        assertWithheld(admitted(false), "a solver objects, so none is relied on");
    }

    @Test
    void a_cancellation_withholds_every_proof() {
        assertWithheld(admitted(true), "cancelled, perhaps before the cross-checks ended");
    }

    @Test
    void with_the_proofs_are_withheld_those_of_obligations_and_those_that_are_given_others() {
        ClaimReport given = new ClaimReport(
                "integrity",
                "property",
                PROVED.where(),
                new Verdict.Given(List.of(OPEN.name()), false),
                "",
                PROVED.obligations());

        List<ClaimReport> claims = ProofGate.admit(
                        List.of(PROVED, given), new CheckResults(results, true, new CheckCoverage()))
                .claims();

        Verdict withheld =
                new Verdict.Unknown("cancelled, perhaps before the cross-checks ended", Optional.empty(), "");
        assertThat(claims).extracting(ClaimReport::verdict).containsExactly(withheld, withheld);
        assertThat(claims)
                .flatMap(ClaimReport::obligations)
                .extracting(ObligationReport::verdict)
                .containsExactly(withheld, withheld);
    }

    @Tag("medium")
    @Test
    void a_proof_from_other_obligations_passes_only_if_the_checks_end_and_no_run_breaks_a_claim() {
        Protocol<Fuse> right = Protocol.of(Fuse::new);
        Protocol<Fuse> wrong =
                Protocol.of(Fuse::new, spec -> spec.invariant("ever young", g -> g.forAll(p -> p.age == 0)));
        Verifier cancelled = ToyBudget.verifier(5);
        cancelled.cancel();

        assertThat(ToyBudget.verifier(5).admitsProofOfAll(right)).isTrue();
        assertThat(cancelled.admitsProofOfAll(right)).isFalse();
        assertThatThrownBy(() -> ToyBudget.verifier(5).admitsProofOfAll(wrong))
                .isInstanceOf(Disagreement.class)
                .hasMessageStartingWith("\"ever young\" of Fuse is proved for all n, but a run");
    }

    @Test
    void the_search_cannot_hand_over_a_claim_as_proved() {
        assertThatThrownBy(() -> new SearchFindings<Fuse>(null, null, null, List.of(PROVED)))
                .isInstanceOf(AssertionError.class)
                .hasMessage("claim \"" + PROVED.name() + "\" is left out, but no run breaks it");
    }

    @Test
    void a_forged_proof_in_the_store_reaches_no_report() {
        Protocol<Fuse> protocol =
                Protocol.of(Fuse::new, spec -> spec.invariant("ever young", g -> g.forAll(p -> p.age == 0)));
        Options options = ToyBudget.options();
        ProofStore store = ProofStore.inMemory();
        VerificationSetup setup = new VerificationSetup(
                options,
                Progress.none(),
                Reader.create(),
                store,
                Optional.empty(),
                InferenceMode.OFF,
                Optional.empty());
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            TaskResultCache forger = new TaskResultCache(store, () -> false);
            ReadProtocol<Fuse> read = new ReadProtocol<>(
                    protocol, setup.reader().read(protocol), new VerificationServices(setup, forger, scheduler));
            ProofModel.of(read, List.of(), Set.of(), new Verifier()::verify)
                    .withObligations()
                    .obligations()
                    .forEach(each -> forger.ofProof(each, options.proving(), Patience.WHOLE)
                            .keep(new TaskResultCache.Proof(0, 0, false, false)));
        }

        assertThatThrownBy(() -> new Verifier(options, Progress.none(), Reader.create(), store).verify(protocol))
                .isInstanceOf(Disagreement.class)
                .hasMessageStartingWith("\"ever young\" of Fuse is proved for all n, but a run");
    }
}
