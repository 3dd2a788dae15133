package dev.earshot.verifier.inference.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Instances;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.inference.drafts.PairBallots;
import dev.earshot.verifier.inference.search.ConjectureGeneratorTest.Motions;
import dev.earshot.verifier.inference.search.InvariantSearch.InferenceResult;
import dev.earshot.verifier.inference.search.InvariantSearch.Invariant;
import dev.earshot.verifier.inference.search.InvariantSearch.StopReason;
import dev.earshot.verifier.obligation.ComposedObligations;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.reduction.Tier;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    @Tag("heavy")
    @Test
    void ballots_that_are_pairs_get_their_lemmas() {
        assertThat(searched(Protocol.of(PairBallots.class, Map.of()), Settings.USUAL)
                        .found()
                        .statements())
                .anyMatch(it -> it.contains("accepted.owner() > p.accepted.owner()"));
    }

    @Tag("heavy")
    @Test
    void a_prover_that_cannot_follow_a_phase_gets_lemmas_between_its_rounds() {
        Settings usual = Settings.USUAL;
        Settings weaker = new Settings(
                usual.attempts().stream()
                        .filter(it -> it.tier() != Tier.QUORUMS)
                        .toList(),
                usual.finite(),
                usual.nMin(),
                usual.nCheck(),
                usual.nMax());

        assertThat(motions(weaker).found().invariants()).anyMatch(it -> !isOfPhaseStart(it));
    }
}
