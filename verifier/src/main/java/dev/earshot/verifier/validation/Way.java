package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.Optional;

/**
 * One of the two ways in which a condition can turn out.
 *
 * @param what the code in which it is, as reports name it
 * @param where a line of that code, if it has one of its own
 * @param round the place in the phase of a round in which it comes up
 * @param condition what holds then, over variables
 * @param reached closed: it comes up somewhere, decides what is made of it, and turns out this way
 */
public record Way(String what, Optional<CodePlace> where, int round, Term condition, Term reached) {
    /** As in {@code Vote.update: x(q) = x(p)}. */
    @Override
    public String toString() {
        return what + where.map(place -> " (" + place + ")").orElse("") + ": " + condition;
    }
}
