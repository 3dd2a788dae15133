package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.pipeline.liveness.LivenessCheck.SuspectRound;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Counterexamples;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Whether one good round, or several together, reach their goal although they may close early.
 *
 * @param rules the indices of the rules by which they close
 * @param isProved tries to prove for all n that they do
 */
record ClosingQuestion(List<Integer> rules, CaseSearch cases, Predicate<Prover> isProved) {
    /** Searches groups of these sizes for a case in which the goal is missed. */
    interface CaseSearch {
        Optional<SuspectRound> search(Prover prover, int least, int largest);
    }

    static ClosingQuestion alone(EarlyClosingCheck closing, int rule, Counterexamples<?> real) {
        CaseSearch cases = (prover, least, largest) -> closing.smallCase(prover, least, largest, real::execute)
                .map(example -> new SuspectRound(rule, Optional.of(example)));
        return new ClosingQuestion(List.of(rule), cases, closing::reachesGoal);
    }

    /** @param ruleOf by good round that may close early, the index of its rule */
    static ClosingQuestion composed(
            ComposedClosingCheck together, Map<Integer, Integer> ruleOf, Counterexamples<?> real) {
        CaseSearch cases = (prover, least, largest) -> together.smallCase(prover, least, largest, real)
                .map(found -> new SuspectRound(
                        Objects.requireNonNull(ruleOf.get(found.link())), Optional.of(found.example())));
        return new ClosingQuestion(List.copyOf(ruleOf.values()), cases, together::reachesGoal);
    }
}
