package dev.earshot.verifier.smt;

import dev.earshot.verifier.reduction.Leaf;
import dev.earshot.verifier.smt.GuidedSolver.Guidance;
import java.util.ArrayList;
import java.util.List;

/**
 * What a proof consists of: the leaves that the solver refuted, each with how it was asked. Together they are enough;
 * leaves of alternatives that led nowhere are not among them.
 */
public final class Certificate {
    /** One leaf that was proved. */
    record Step(Leaf leaf, Guidance guidance, long units) {}

    private final List<Step> steps;

    private Certificate(List<Step> steps) {
        this.steps = steps;
    }

    static Certificate of(List<Leaf> leaves, Guidance guidance, long units) {
        List<Step> steps = new ArrayList<>();
        leaves.forEach(leaf -> steps.add(new Step(leaf, guidance, units)));
        return new Certificate(List.copyOf(steps));
    }

    List<Step> steps() {
        return steps;
    }

    /** How many leaves there are; none if the goal is true without any solving. */
    public int size() {
        return steps.size();
    }
}
