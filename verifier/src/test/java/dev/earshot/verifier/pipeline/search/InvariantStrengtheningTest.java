package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.drafts.ByzantineBenOr;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.StoredTerm;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search is not trusted: lemmas that a faulty one might give prove nothing. */
class InvariantStrengtheningTest {
    private static final Protocol<Fuse> FUSE = Protocol.of(Fuse::new);
    private static final RoundSystem SYSTEM =
            Reader.create().read(FUSE).system().orElseThrow();
    private static final Term CALM = formula(g -> g.none(p -> p.armed || p.fired));

    private static Term formula(StateClaim<Fuse> claim) {
        return Reader.create()
                .read(Protocol.of(Fuse::new, spec -> spec.invariant("any", claim)))
                .system()
                .orElseThrow()
                .claims()
                .get(0)
                .at()
                .get(0)
                .formula();
    }

    private static SystemProofs<Fuse> with(String name, Term formula) {
        InferredLemmas lemmas = new InferredLemmas(
                List.of(new InferredLemmas.Invariant(name, false, Map.of(0, StoredTerm.of(formula)), List.of())),
                List.of(),
                List.of());
        return proved(FUSE, lemmas);
    }

    private static SystemProofs<Fuse> proved(Protocol<Fuse> protocol, InferredLemmas lemmas) {
        VerificationSetup setup = new VerificationSetup(
                ToyBudget.options(),
                Progress.none(),
                Reader.create(),
                ProofStore.none(),
                Optional.empty(),
                InferenceMode.PROVE,
                Optional.empty());
        RoundSystem system = Reader.create().read(protocol).system().orElseThrow();
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            VerificationServices services = new VerificationServices(setup, scheduler);
            ProofProblem<Fuse> stated =
                    ProofProblem.of(protocol, system, system, new ProtocolCodeDigests(protocol), services);
            return new InvariantStrengthening<>(
                            stated,
                            services,
                            ObligationProver.silent(stated, services).decide(Set.of()),
                            any -> false,
                            (goal, known) -> {})
                    .proved(lemmas, Optional.empty(), List.of());
        }
    }

    private static void assertRejected(SystemProofs<Fuse> result, String why) {
        assertThat(result.isAllProved()).isFalse();
        assertUnused(result, why);
    }

    private static void assertUnused(SystemProofs<Fuse> result, String why) {
        assertThat(result.problem().lemmas()).isEqualTo(InferredLemmas.NONE);
        assertThat(result.notes()).singleElement().asString().startsWith("what was inferred is not used: " + why);
    }

    @Test
    void an_inductive_lemma_gives_the_proof() {
        assertThat(with("planted", CALM).isAllProved()).isTrue();
    }

    @Test
    void a_lemma_that_a_run_breaks_is_rejected_without_the_prover() {
        assertRejected(
                with("planted", Terms.and(CALM, formula(g -> g.forAll(p -> p.age < 2)))), "a run breaks \"planted\"");
    }

    @Test
    void a_lemma_that_only_long_runs_break_or_that_is_not_inductive_is_rejected() {
        assertRejected(with("planted", Terms.and(CALM, formula(g -> g.forAll(p -> p.age < 900)))), "with it, ");
        assertRejected(with("planted", formula(g -> g.none(p -> p.fired))), "with it, ");
    }

    @Test
    void a_lemma_with_the_name_of_a_claim_or_about_the_next_state_is_rejected() {
        assertRejected(with("never fired", CALM), "\"never fired\" is not a new claim about a state");
        assertRejected(with("planted", SYSTEM.after(0, CALM)), "\"planted\" is not a new claim about a state");
    }

    private static SystemProofs<Fuse> between(StateClaim<Fuse> stated, Term inferred) {
        Protocol<Fuse> ending = Protocol.of(
                Fuse::new,
                spec -> spec.termination("ends").then("first", stated).then("quiet", g -> g.none(p -> p.fired)));
        return proved(
                ending,
                new InferredLemmas(
                        List.of(),
                        List.of(new InferredLemmas.Step(0, 0, Map.of(0, StoredTerm.of(inferred)), List.of())),
                        List.of()));
    }

    /** Its termination is proved without lemmas, and the prover fails on it with those that agreement needs. */
    @Tag("heavy")
    @Test
    void lemmas_cost_no_obligation_its_earlier_proof_whether_found_or_saved(@TempDir Path folder) {
        AtomicInteger searches = new AtomicInteger();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void searched() {
                searches.incrementAndGet();
            }
        };

        for (boolean saves : List.of(true, false)) {
            Report report = new Verifier(Options.usual(), progress, Reader.create())
                    .withLemmas(folder, saves)
                    .verify(Protocol.of(() -> new ByzantineBenOr(1)));

            assertThat(report.exitCode()).isZero();
            assertThat(searches).hasValue(1);
        }
    }

    @Tag("medium")
    @Test
    void a_step_that_is_not_proved_leaves_the_invariants_in_use() {
        Protocol<Fuse> ending = Protocol.of(Fuse::new, spec -> {
            spec.property("never fired", g -> g.none(p -> p.fired));
            spec.termination("ends").then("first", g -> true).then("young", g -> g.forAll(p -> p.age == 0));
        });
        InferredLemmas lemmas = new InferredLemmas(
                List.of(new InferredLemmas.Invariant("calm", false, Map.of(0, StoredTerm.of(CALM)), List.of())),
                List.of(new InferredLemmas.Step(
                        0, 0, Map.of(0, StoredTerm.of(formula(g -> g.forAll(p -> p.age == 7)))), List.of())),
                List.of());

        SystemProofs<Fuse> result = proved(ending, lemmas);

        assertThat(result.problem().lemmas()).isEqualTo(lemmas.withoutSteps());
        assertThat(result.unproved()).singleElement().asString().endsWith("young");
        assertThat(result.notes()).singleElement().asString().startsWith("the inferred steps of good rounds are not");
    }

    @Tag("medium")
    @Test
    void a_step_of_a_termination_is_proved_too_and_replaces_nothing_that_is_stated() {
        Term disarmed = formula(g -> g.none(p -> p.armed));

        SystemProofs<Fuse> right = between(g -> true, disarmed);

        assertThat(right.isAllProved()).isTrue();
        assertThat(right.problem().lemmas().steps()).hasSize(1);
        assertUnused(between(g -> true, CALM), "with it, ");
        assertRejected(between(g -> g.forAll(p -> p.age == 1), disarmed), "with it, ");
    }
}
