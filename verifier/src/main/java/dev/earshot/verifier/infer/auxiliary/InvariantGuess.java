package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.util.List;
import java.util.Set;

/**
 * A condition on one cell of the state that may be invariant. Those on one cell are stated together.
 *
 * @param id unique among all guesses for a system
 * @param conditions on the cell's term, at the start of each round
 * @param needs the ids of the guesses without which it is unlikely to be inductive
 * @param using the stated invariants that its proof may use
 * @param before what the name of the invariant has before that of the field
 * @param after what it has after that
 */
record InvariantGuess(
        String id,
        StateCell cell,
        List<Term> conditions,
        Set<String> needs,
        List<String> using,
        String before,
        String after) {}
