package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Term;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What the proof of one part has shown of a sequence.
 *
 * @param part what reports call it
 * @param from the first place at which its code runs, and does not fail
 * @param to the place after the last such
 * @param claims its invariants and lemmas
 * @param needsStart whether its invariants are still to be shown at the handover
 * @param terminations its own; one to which a step is added is another
 * @param goals for each termination that differs from one of these only in its goal, the goal that is known
 */
@NullMarked
public record ProvedPartFacts(
        String part,
        int from,
        int to,
        Set<String> claims,
        boolean needsStart,
        Set<GoodRoundChain> terminations,
        Map<GoodRoundChain, Term> goals) {}
