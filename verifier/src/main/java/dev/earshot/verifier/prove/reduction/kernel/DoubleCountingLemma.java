package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.prove.reduction.kernel.SideConditionException.require;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.List;

/**
 * Double counting. If each member of A has at least {@code k >= 1} partners in B, and each member of B at most k in A,
 * then {@code k * #A <= #pairs <= k * #B}. So A is no larger than B, and smaller if one of its members has more.
 *
 * @param inA whether the process a is in A; without b
 * @param inB whether the process b is in B; without a
 * @param related whether a and b are partners
 * @param k an integer, without a and b
 */
public record DoubleCountingLemma(Var a, Term inA, Var b, Term inB, Term related, Term k) implements TrustedLemma {
    /** Checks where the two variables occur. */
    public DoubleCountingLemma {
        require(!a.equals(b), "pairs need two variables");
        require(!inA.free().contains(b) && !inB.free().contains(a), "a set depends on a member of the other");
        require(Collections.disjoint(k.free(), List.of(a, b)), "the number of partners depends on a member");
    }

    @Override
    public Term formula() {
        Term partnersOfA = count(b, and(inB, related));
        Term partnersOfB = count(a, and(inA, related));
        return or(
                lt(k, integer(1)),
                exists(a, and(inA, lt(partnersOfA, k))),
                exists(b, and(inB, lt(k, partnersOfB))),
                lt(count(a, inA), count(b, inB)),
                and(le(count(a, inA), count(b, inB)), forAll(a, implies(inA, le(partnersOfA, k)))));
    }
}
