package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.family.CompiledFamily;
import dev.earshot.verifier.family.Quorums;
import dev.earshot.verifier.family.Variant;
import dev.earshot.verifier.family.VariantShape;
import dev.earshot.verifier.infer.drafts.King;
import dev.earshot.verifier.infer.drafts.PairBallots;
import dev.earshot.verifier.infer.search.ConjectureGeneratorTest.Motions;
import dev.earshot.verifier.infer.search.InvariantSearch.InferenceResult;
import dev.earshot.verifier.infer.search.InvariantSearch.Invariant;
import dev.earshot.verifier.infer.search.InvariantSearch.StopReason;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search on a variant of Paxos, whose field {@code tabled} does not outlive a phase. */
class PhaseSearchTest {
    private record Searched(Session session, InferenceResult found) {}

    private static Searched motions(Settings settings) {
        return searched(Protocol.of(Motions::new, spec -> Consensus.claim(spec, p -> p.wish)), settings);
    }

    private static <P extends RoundProcess<?, ?>> Searched searched(Protocol<P> protocol, Settings settings) {
        Prover prover = new Prover(settings);
        Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);
        InferenceResult found = InvariantSearch.run(
                protocol,
                Instances.of(protocol)::among,
                session,
                prover,
                Set.of(),
                InvariantSearch.EFFORT,
                (done, total, task) -> {});

        assertThat(found.ending()).isEqualTo(StopReason.PROVED);
        return new Searched(session, found);
    }

    private static boolean isOfPhaseStart(Invariant lemma) {
        return lemma.claim().at().stream().allMatch(at -> at.round() == 0);
    }

    @Tag("medium")
    @Test
    void the_lemmas_are_about_the_start_of_a_phase_and_the_verification_has_their_proofs() {
        Searched searched = motions(Settings.USUAL);

        List<Invariant> lemmas = searched.found().invariants();
        assertThat(lemmas).hasSizeBetween(3, 6).allMatch(PhaseSearchTest::isOfPhaseStart);
        assertThat(searched.found().statements()).noneMatch(it -> it.contains("tabled"));

        RoundSystem stronger = searched.session()
                .model()
                .withFound(lemmas.stream().map(Invariant::claim).toList());
        ComposedObligations composed = new ComposedObligations(stronger);
        List<ProofObligation> handedOver = Obligations.of(stronger).stream()
                .filter(it -> searched.found().closed().contains(it.name())
                        || lemmas.stream()
                                .anyMatch(lemma -> lemma.claim().name().equals(it.claim())))
                .toList();
        assertThat(handedOver)
                .hasSizeGreaterThan(2 * lemmas.size())
                .allMatch(it -> searched.session()
                        .memory()
                        .recalled(composed.sequent(it))
                        .isPresent());
    }

    @Tag("medium")
    @Test
    void no_lemma_is_true_of_every_state() {
        Prover prover = new Prover(Settings.USUAL);
        List<Labelled> always = List.of(new Labelled("phases", Terms.le(Terms.integer(0), Vocabulary.phase())));

        assertThat(motions(Settings.USUAL).found().invariants())
                .flatExtracting(it -> it.claim().at())
                .isNotEmpty()
                .allSatisfy(at -> assertThat(
                                prover.prove(new Sequent("trivial", always, new Labelled("lemma", at.formula()))))
                        .isInstanceOf(Outcome.Refuted.class));
    }

    @Tag("heavy")
    @Test
    void the_saved_lemmas_of_a_composed_proof_prove_it_again_without_a_search(@TempDir Path folder) {
        AtomicInteger searches = new AtomicInteger();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void searched() {
                searches.incrementAndGet();
            }
        };
        Function<Boolean, Report> verified = saves -> new Verifier(Options.usual(), progress, Reader.create())
                .withLemmas(folder, saves)
                .verify(Protocol.of(Motions::new, spec -> Consensus.claim(spec, p -> p.wish)));

        Report first = verified.apply(true);
        Report again = verified.apply(false);

        assertThat(first.inferred()).isNotEmpty().noneMatch(it -> it.contains("tabled"));
        assertThat(again.inferred()).isEqualTo(first.inferred());
        assertThat(again.exitCode()).isZero();
        assertThat(searches).hasValue(1);
    }

    @Tag("heavy")
    @Test
    void a_plurality_gets_its_lock_though_each_quorum_of_a_small_group_takes_all(@TempDir Path folder)
            throws Exception {
        Variant variant = new Variant(
                "NearlyAll",
                VariantShape.LATEST_MOST,
                new Quorums.Fractions(new Quorums.Fraction(14, 15), new Quorums.Fraction(8, 15), false));

        try (CompiledFamily family = new CompiledFamily(folder, List.of(variant))) {
            assertThat(searched(family.protocol(variant), Settings.USUAL)
                            .found()
                            .statements())
                    .anyMatch(it -> it.contains("ts > p.ts or (ts = p.ts and x = q.decision)"));
        }
    }

    @Tag("heavy")
    @Test
    void ballots_that_are_pairs_get_their_lemmas() {
        assertThat(searched(Protocol.of(PairBallots.class, Map.of()), Settings.USUAL)
                        .found()
                        .statements())
                .anyMatch(it -> it.contains("q.accepted.owner() > r.accepted.owner()"));
    }

    @Tag("heavy")
    @Test
    void a_prover_that_cannot_follow_a_phase_gets_lemmas_between_its_rounds() {
        assertThat(searched(Protocol.of(King.class, Map.of("f", 1)), Settings.USUAL)
                        .found()
                        .invariants())
                .anyMatch(it -> !isOfPhaseStart(it));
    }
}
