package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.smt.GuidedSolver.Guidance;
import java.util.List;
import java.util.Optional;

/**
 * What a proof consists of: the leaves that the solver refuted, each with how it was asked. Together they are enough;
 * leaves of alternatives that led nowhere are not among them.
 */
public final class Certificate {
    /** One leaf that was proved. */
    record Step(Leaf leaf, Guidance guidance, long units, Optional<InstanceSolver.Refutation> refutation) {
        /** One that patterns proved, whose instances are found again when they are asked for. */
        Step(Leaf leaf, Guidance guidance, long units) {
            this(leaf, guidance, units, Optional.empty());
        }
    }

    private final List<Step> steps;

    Certificate(List<Step> steps) {
        this.steps = List.copyOf(steps);
    }

    List<Step> steps() {
        return steps;
    }

    /** How many leaves there are; none if the goal is true without any solving. */
    public int size() {
        return steps.size();
    }
}
