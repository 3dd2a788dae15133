package dev.earshot.verifier.prove.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.liveness.Polls;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.PlantedProofs;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.StoredTerm;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProofMemoryTest {
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function Y = Function.of("y", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function X_AFTER = X.as("x", Role.STATE_PRIMED);
    private static final long SEED = 1;

    private final ProofMemory memory = new ProofMemory();

    /** With a new variable each time. */
    private static Labelled above(Function field, int bound) {
        Var p = Var.fresh("p", Sort.PID);
        return new Labelled("bound", Terms.forAll(p, Terms.lt(Terms.integer(bound), Terms.apply(field, p))));
    }

    private static Sequent sequent(Labelled goal, Labelled... hypotheses) {
        return new Sequent("test", List.of(hypotheses), goal);
    }

    private Outcome tried(Sequent sequent) {
        return memory.briefly(new Prover(Settings.USUAL), sequent, ProofStrategy.TABLE.subList(0, 4));
    }

    @Test
    void a_proof_serves_the_same_goal_with_more_hypotheses_and_nothing_else() {
        Outcome proof = tried(sequent(above(X, 0), above(X, 5)));

        assertThat(proof).isInstanceOf(Outcome.Proved.class);
        assertThat(memory.recalled(sequent(above(X, 0), above(Y, 1), above(X, 5))))
                .containsSame((Outcome.Proved) proof);
        assertThat(memory.recalled(sequent(above(X, 0)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 0), above(X, -5)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 0), above(Y, 5)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 9), above(X, 5)))).isEmpty();
    }

    @Test
    void a_failed_attempt_leaves_nothing() {
        assertThat(tried(sequent(above(X, 5), above(X, 0)))).isNotInstanceOf(Outcome.Proved.class);

        assertThat(memory.isEmpty()).isTrue();
    }

    /** That a function is above a bound everywhere. Whether such facts imply another one needs no prover. */
    private record Bound(Function field, int bound) {
        static Bound of(Random random) {
            return new Bound(List.of(X, Y, X_AFTER).get(random.nextInt(3)), random.nextInt(2));
        }

        boolean implies(Bound other) {
            return field.equals(other.field) && bound >= other.bound;
        }
    }

    private record Question(List<Bound> hypotheses, Bound goal) {
        static Question of(Random random) {
            return new Question(
                    Stream.generate(() -> Bound.of(random))
                            .limit(1 + random.nextInt(2))
                            .toList(),
                    Bound.of(random));
        }

        boolean isValid() {
            return hypotheses.stream().anyMatch(it -> it.implies(goal));
        }

        Question map(UnaryOperator<Bound> change) {
            return new Question(hypotheses.stream().map(change).toList(), change.apply(goal));
        }

        Sequent sequent() {
            return ProofMemoryTest.sequent(
                    above(goal.field, goal.bound),
                    hypotheses.stream().map(it -> above(it.field, it.bound)).toArray(Labelled[]::new));
        }
    }

    /** Ways in which a memory could take one sequent for another. */
    private static final Map<String, UnaryOperator<Question>> FAULTS = Map.of(
            "ignores roles",
            asked -> asked.map(it -> it.field.equals(X_AFTER) ? new Bound(X, it.bound) : it),
            "ignores names",
            asked -> asked.map(it -> it.field.equals(Y) ? new Bound(X, it.bound) : it),
            "ignores the goal's constant",
            asked -> new Question(asked.hypotheses, new Bound(asked.goal.field, 0)),
            "grants a missing hypothesis",
            asked -> new Question(
                    Stream.concat(asked.hypotheses.stream(), Stream.of(new Bound(X, 1)))
                            .toList(),
                    asked.goal));

    @Tag("medium")
    @Test
    void it_recalls_what_the_reference_does_and_each_planted_fault_recalls_an_invalid_sequent() {
        Random random = new Random(SEED);
        List<Question> proved = Stream.generate(() -> Question.of(random))
                .limit(80)
                .filter(it -> tried(it.sequent()) instanceof Outcome.Proved)
                .toList();
        List<Question> asked =
                Stream.generate(() -> Question.of(random)).limit(500).toList();

        assertThat(proved).isNotEmpty().allMatch(Question::isValid);
        for (Question each : asked) {
            boolean isKnown = proved.stream()
                    .anyMatch(it -> it.goal.equals(each.goal) && each.hypotheses.containsAll(it.hypotheses));

            assertThat(memory.recalled(each.sequent()).isPresent())
                    .as("seed %d, %s", SEED, each)
                    .isEqualTo(isKnown);
        }
        FAULTS.forEach((name, fault) -> assertThat(asked)
                .as("seed %d, a memory that %s", SEED, name)
                .anyMatch(it -> !it.isValid()
                        && memory.recalled(fault.apply(it).sequent()).isPresent()));
    }

    /** Whether a verification takes the proof of an obligation that is in its memory. */
    private static boolean isTakenFromMemory(Sequent sequent) {
        Protocol<?> protocol = Polls.patient();
        RoundSystem system = Reader.create().read(protocol).orElseThrow();
        ProofObligation obligation = new ProofObligation(
                ProofObligation.Kind.FOLLOWS,
                sequent.name(),
                sequent.name(),
                system.rounds().get(0).where(),
                0,
                List.of(sequent),
                List.of(),
                OperationOrigin.STATEMENT,
                List.of());
        Options options = ToyBudget.options();
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            VerificationServices services = PlantedProofs.services(options, ProofStore.none(), scheduler);
            // no code evaluates the planted goal, as none evaluates an inferred lemma
            InferredLemmas.Invariant goal = new InferredLemmas.Invariant(
                    sequent.name(), false, Map.of(0, StoredTerm.of(Literal.TRUE)), List.of());
            ProofProblem<?> problem = ProofProblem.of(
                            protocol, system, system, new ProtocolCodeDigests(protocol), services)
                    .with(new InferredLemmas(List.of(goal), List.of(), List.of()), services);
            Outcome proof = problem.session().memory().briefly(problem.prover(), sequent, ProofStrategy.TABLE);
            assertThat(proof).isInstanceOf(Outcome.Proved.class);

            ObligationDecision decision = new ObligationProver(
                            problem, services, List.of(obligation), (decided, report) -> {})
                    .decide(Set.of())
                    .byObligation()
                    .get(obligation);

            assertThat(decision.isProved()).isEqualTo(decision.outcome().equals(Optional.of(proof)));
            return decision.isProved();
        }
    }

    /** Valid, but refuted among the few integers that a small group has: it stands for a wrong proof. */
    private static Sequent provedAndRefuted() {
        Function holds = Function.of("holds", List.of(Sort.INT), Sort.BOOL, Role.PARAMETER);
        Term number = Terms.apply(Function.of("number", List.of(), Sort.INT, Role.PARAMETER));
        Var any = Var.fresh("any", Sort.INT);
        return sequent(
                new Labelled("next", Terms.apply(holds, Terms.add(number, Terms.integer(1)))),
                new Labelled("always", Terms.forAll(any, Terms.apply(holds, any))));
    }

    @Tag("medium")
    @Test
    void a_counterexample_in_a_small_group_overrules_a_remembered_proof() {
        assertThat(isTakenFromMemory(sequent(above(X, 0), above(X, 5)))).isTrue();
        assertThat(isTakenFromMemory(provedAndRefuted())).isFalse();
    }
}
