package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.Optional;

/** What the prover found out about a sequent. */
public sealed interface Outcome {
    /** The units of solving used, see {@link Effort}. */
    long effort();

    /**
     * The sequent is valid: the goal follows for every n.
     *
     * @param effort the units used
     * @param certificate what it was proved by
     */
    record Proved(long effort, Certificate certificate) implements Outcome {}

    /**
     * The sequent is not valid.
     *
     * @param n the number of processes
     * @param structure in which all hypotheses hold and the goal does not; evaluated, not only computed
     * @param effort the units used
     */
    record Refuted(int n, Structure structure, long effort) implements Outcome {}

    /**
     * Neither.
     *
     * @param leaf the part that could not be proved, for people
     * @param reason why
     * @param held within which bounds there is no counterexample; empty if nothing is known
     * @param effort the units used
     */
    record Unknown(String leaf, String reason, Optional<Held> held, long effort) implements Outcome {}

    /**
     * That there is no counterexample in some small groups.
     *
     * @param from the smallest of them
     * @param to the largest of them
     * @param bounds within which values
     */
    record Held(int from, int to, Bounds bounds) {}
}
