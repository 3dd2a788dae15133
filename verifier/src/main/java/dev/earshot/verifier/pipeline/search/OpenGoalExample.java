package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Execution;
import java.util.Optional;

/**
 * Shows the goal that inference left open by an executed round. The counterexample to a property is otherwise just a
 * state in which it is false.
 */
public final class OpenGoalExample {
    private OpenGoalExample() {}

    /** The search's step as the real code executes it; empty unless that reproduces it. */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> executed(
            ProofProblem<P> problem, InvariantSearch.FirstOpenGoal open) {
        Counterexamples<P> executor = new Counterexamples<>(problem.instances().loader(), open.system());
        return open.step()
                .map(model -> open.composed()
                        .map(composed -> executor.execute(composed, model))
                        .orElseGet(() -> executor.execute(open.obligation(), model)))
                .flatMap(it -> it instanceof Execution.Reproduced step ? Optional.of(step.trace()) : Optional.empty());
    }
}
