package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.SecondSolver.Answer;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.PlantedMisreading;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.crosscheck.phases.PlantedCompositions;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each row of the table catches a planted fault on its own, and without having been started early. */
class RequiredCheckTest {
    private static final String TRUE_CLAIM = "never negative";
    private static final String FALSE_CLAIM = "nobody is heard";

    /** Keeps the size of its last mailbox. No small group reaches one line of its update. */
    static final class Listener extends RoundProcess<Integer, Integer> {
        final int shift;
        int own;
        int heard;
        int heardInLargeGroup;

        Listener() {
            this(0);
        }

        Listener(int shift) {
            this.shift = shift;
        }

        @Override
        protected void init(Integer input) {
            own = shift == 0 ? input : input + shift;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(own);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
                if (n() > 400) {
                    heardInLargeGroup = Math.max(in.size(), 1);
                }
            }
        }

        static final class Claims implements Specification<Listener> {
            @Override
            public void specify(Spec<Listener> spec) {
                spec.invariant(TRUE_CLAIM, g -> g.forAll(p -> p.heard >= 0));
                spec.property(FALSE_CLAIM, g -> g.forAll(p -> p.heard == 0));
                spec.step("no more than all", (before, after) -> after.forAll(p -> Math.max(p.heard, 0) <= after.n()));
            }
        }
    }

    private final VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {});
    private final TaskResultCache results = new TaskResultCache(ProofStore.none(), () -> false);

    // a verification without a fault, of which a test replaces one thing
    private Protocol<Listener> protocol = Protocol.of(Listener::new);
    private Reading reading = Reader.create().read(protocol);
    private ProofProblem<Listener> problem = ProofProblem.of(
            protocol,
            reading.read().orElseThrow(),
            reading.orElseThrow(),
            new ProtocolCodeDigests(protocol),
            services(SecondSolver.Answer.UNSATISFIABLE));
    private ObligationDecisions decisions = new ObligationDecisions(Map.of(), true);
    private ProvedClaims proved = ProvedClaims.of(List.of(TRUE_CLAIM));
    private SecondSolver.Answer secondAnswer = SecondSolver.Answer.UNSATISFIABLE;

    @AfterEach
    void close() {
        scheduler.close();
    }

    private VerificationServices services(SecondSolver.Answer always) {
        SecondSolver second = new SecondSolver() {
            @Override
            public String name() {
                return "a constant";
            }

            @Override
            public List<Answer> answers(List<String> scripts) {
                return Collections.nCopies(scripts.size(), always);
            }
        };
        VerificationSetup setup = new VerificationSetup(
                ToyBudget.options().validating(200),
                Progress.none(),
                Reader.create(),
                ProofStore.none(),
                Optional.of(second),
                InferenceMode.OFF,
                Optional.empty());
        return new VerificationServices(setup, results, scheduler);
    }

    private ReadProtocol<Listener> subject() {
        return new ReadProtocol<>(protocol, reading, services(secondAnswer));
    }

    /** The searches have refuted the false claim, which is no fault unless that is taken for proved. */
    private ProofsToCheck proofs() {
        Trace run = Sampler.of(Protocol.of(Listener::new), 2)
                .seed(1)
                .runs(20)
                .sample()
                .failure()
                .orElseThrow();
        return new ProofsToCheck(
                problem,
                decisions,
                proved,
                List.of(),
                Map.of(run.violation().orElseThrow().claim(), run),
                proved.names()::contains,
                Optional.of(decisions.certificates()));
    }

    private CheckResult resultOf(RequiredCheck row) {
        return CrossCheckRunner.resultOf(row.of(subject()), proofs(), new CheckCoverage());
    }

    /** What a row says of its fault, and a part of the reason that it must give. */
    private record Planted(Supplier<CheckResult> result, String symptom) {}

    private Planted plantFor(RequiredCheck row) {
        return switch (row) {
            case SEARCHED_RUNS, EXPLORATION, WHOLE_RUNS -> {
                proved = ProvedClaims.of(List.of(TRUE_CLAIM, FALSE_CLAIM));
                yield new Planted(() -> resultOf(row), '"' + FALSE_CLAIM + "\" of Listener is proved for all n, but");
            }
            case TOLD_RESULTS ->
                new Planted(
                        () -> CrossCheckRunner.resultOf(row.of(subject()), limitIfTold(), new CheckCoverage()),
                        '"' + ToyPriceVote.LIMIT + "\" of ToyPriceVote is proved for all n, but");
            case BOUNDED_CHECK -> {
                decisions = provisionalDecisions();
                yield new Planted(() -> resultOf(row), "counts as proved, but its small groups were not searched");
            }
            case COMPOSITION -> {
                decisions = withSharedHeardOfSets();
                yield new Planted(() -> resultOf(row), "is wrongly composed with the earlier rounds of its phase");
            }
            case SIMPLIFICATION -> {
                reading = withTrivialClaims(reading);
                yield new Planted(() -> resultOf(row), "simplifying has changed what is said");
            }
            case TRANSLATION -> {
                reading = PlantedMisreading.maxAsMin(() -> Reader.create().read(protocol));
                yield new Planted(() -> resultOf(row), "differs from what the code does");
            }
            case PREMISES -> {
                // the obligations stay those of another init, whose result they assume
                protocol = Protocol.of(() -> new Listener(1));
                reading = Reader.create().read(protocol);
                yield new Planted(() -> resultOf(row), "an executed step breaks a premise of the proofs");
            }
            case MINIATURES ->
                new Planted(
                        () -> PlantedMisreading.maxAsMin(() -> resultOf(row)), "in a copy of the code with 2 for 400");
            case SECOND_SOLVER -> {
                decisions =
                        ObligationProver.silent(problem, services(secondAnswer)).decide(Set.of());
                secondAnswer = SecondSolver.Answer.SATISFIABLE;
                yield new Planted(() -> resultOf(row), "the second solver contradicts a proof");
            }
        };
    }

    /** A claim that only computed results satisfy is taken for proved of told ones. */
    private ProofsToCheck limitIfTold() {
        Protocol<ToyPriceVote> priced = ToyPriceVote.claiming(ToyPriceVote::claimLimit);
        RoundSystem system = Reader.create().read(priced).orElseThrow();
        return new ProofsToCheck(
                ProofProblem.of(priced, system, system, new ProtocolCodeDigests(priced), services(secondAnswer)),
                decisions,
                ProvedClaims.all(system),
                List.of(ToyPriceVote.LIMIT),
                Map.of(),
                any -> true,
                Optional.empty());
    }

    /** The proof of a second good round, in which both rounds have the same heard-of sets. */
    private ObligationDecisions withSharedHeardOfSets() {
        Protocol<Listener> ending = Protocol.of(
                Listener::new,
                spec -> spec.termination("ends").then().then("few", g -> g.forAll(p -> p.heard <= g.n())));
        RoundSystem system = Reader.create().read(ending).orElseThrow();
        List<ProofObligation> all = Obligations.of(system);
        ProofObligation last = all.get(all.size() - 1);
        ComposedObligation right = new ComposedObligations(system).of(last).orElseThrow();
        ComposedObligation wrong =
                PlantedCompositions.renamed(right, right.phase().at(1, Vocabulary.HEARD), Vocabulary.HEARD);
        ObligationDecision any =
                provisionalDecisions().byObligation().values().iterator().next();
        problem = ProofProblem.of(ending, system, system, problem.code(), services(secondAnswer));
        return new ObligationDecisions(
                Map.of(
                        last,
                        new ObligationDecision(
                                any.report(),
                                any.shown(),
                                any.outcome(),
                                false,
                                any.smallGroups(),
                                Optional.of(wrong))),
                true);
    }

    /** The quick proofs of the true invariant, as they are told before their small groups are searched. */
    private ObligationDecisions provisionalDecisions() {
        ProofProblem<Listener> ofInvariant = ProofProblem.of(
                protocol,
                problem.read(),
                ProofProblem.only(problem.system(), TRUE_CLAIM),
                problem.code(),
                services(secondAnswer));
        AtomicReference<ObligationDecisions> told = new AtomicReference<>();
        ObligationProver.silent(ofInvariant, services(secondAnswer)).attempt(() -> {}, told::set);
        return told.get();
    }

    /** The reading, where simplifying has made every claim true. */
    private static Reading withTrivialClaims(Reading right) {
        RoundSystem system = right.orElseThrow();
        List<GuidedClaim> trivial = system.claims().stream()
                .map(claim -> new GuidedClaim(
                        claim.kind(),
                        claim.name(),
                        claim.where(),
                        List.of(new GuidedClaim.At(0, Literal.TRUE, List.of()))))
                .toList();
        return new Reading(
                right.read(),
                Optional.of(system.claiming(trivial, List.of())),
                List.of(),
                right.notes(),
                right.constants(),
                right.varyingParts(),
                right.trace());
    }

    @ParameterizedTest
    @EnumSource
    void each_row_catches_its_planted_fault(RequiredCheck row) {
        Planted planted = plantFor(row);

        assertThat(planted.result().get())
                .isInstanceOfSatisfying(
                        CheckResult.Contradicted.class,
                        found -> assertThat(found.reason()).contains(planted.symptom()));
    }

    @Test
    void without_a_fault_every_row_has_a_result_and_none_contradicts() {
        decisions = ObligationProver.silent(problem, services(secondAnswer)).decide(Set.of());

        CheckResults all = new CrossCheckRunner(subject()).await(proofs());

        assertThat(all.missing()).isEmpty();
        assertThat(all.contradiction()).isEmpty();
        assertThat(all.wasCancelled()).isFalse();
        assertThat(all.byCheck().get(RequiredCheck.MINIATURES)).isInstanceOf(CheckResult.Passed.class);
        assertThat(all.coverage().explored()).anyMatch(group -> group.states() > 0);
    }

    @Test
    void a_proof_that_a_small_group_refutes_is_contradicted() {
        Map<ProofObligation, ObligationDecision> overruled = new LinkedHashMap<>();
        provisionalDecisions()
                .byObligation()
                .forEach((obligation, it) -> overruled.put(
                        obligation,
                        new ObligationDecision(
                                it.report(),
                                it.shown(),
                                it.outcome(),
                                false,
                                ObligationDecision.InSmallGroups.REFUTED)));
        decisions = new ObligationDecisions(overruled, true);

        assertThat(resultOf(RequiredCheck.BOUNDED_CHECK))
                .isInstanceOfSatisfying(
                        CheckResult.Contradicted.class,
                        found -> assertThat(found.reason()).contains("a small group has a counterexample to it"));
    }

    @Test
    void a_check_that_leaves_something_out_says_why() {
        decisions = ObligationProver.silent(problem, services(secondAnswer)).decide(Set.of());
        secondAnswer = SecondSolver.Answer.UNKNOWN;

        assertThat(resultOf(RequiredCheck.SECOND_SOLVER))
                .isInstanceOfSatisfying(
                        CheckResult.Partial.class,
                        partial -> assertThat(partial.reason()).contains("is not confirmed: it says unknown to"));
    }

    @Test
    void a_cancellation_is_among_the_results() {
        scheduler.cancel();

        CheckResults all = new CrossCheckRunner(subject()).await(proofs());

        assertThat(all.wasCancelled()).isTrue();
        assertThat(all.byCheck().get(RequiredCheck.WHOLE_RUNS))
                .isEqualTo(CheckResult.skipped("the verification is cancelled"));
    }

    @Test
    void a_misreading_is_reported_in_place_of_the_error_that_it_causes() {
        AssertionError symptom = new AssertionError("a symptom");
        assertThat(new CrossCheckRunner(subject()).causeOf(symptom)).isSameAs(symptom);

        reading = PlantedMisreading.maxAsMin(() -> Reader.create().read(protocol));

        assertThat(new CrossCheckRunner(subject()).causeOf(symptom))
                .hasMessageContaining("differs from what the code does");
    }
}
