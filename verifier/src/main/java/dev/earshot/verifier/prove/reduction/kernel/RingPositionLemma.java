package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.stream.Stream;

/**
 * Trusted facts about positions. They number the processes from 0 to n - 1, and the process in turn at i has the
 * position i modulo n.
 */
public final class RingPositionLemma implements TrustedLemma {
    private final Term formula;

    private RingPositionLemma(Term formula) {
        this.formula = formula;
    }

    /** The process has a position, at which it is in turn. */
    public static RingPositionLemma position(Term process) {
        Term position = apply(Function.POSITION, process);
        return new RingPositionLemma(and(isPosition(position), eq(apply(Function.IN_TURN, position), process)));
    }

    /** The remainder of a number from -n to 2n - 1. */
    public static RingPositionLemma laps(Term i) {
        return new RingPositionLemma(and(Stream.of(i, add(i, n()), sub(i, n()))
                .map(shifted -> implies(isPosition(shifted), eq(remainder(i), shifted)))
                .toList()));
    }

    /** At most n steps pass the end of the ring at most once. */
    public static RingPositionLemma distance(Term from, Term to) {
        Term steps = sub(to, from);
        Term ahead = sub(remainder(to), remainder(from));
        return new RingPositionLemma(implies(
                and(le(integer(0), steps), le(steps, n())), or(eq(ahead, steps), eq(ahead, sub(steps, n())))));
    }

    /** There are k processes before position k, for k from 0 to n. */
    public static RingPositionLemma prefix(Term k) {
        return new RingPositionLemma(eq(before(k), ite(lt(k, integer(0)), integer(0), ite(lt(n(), k), n(), k))));
    }

    /** The count of the processes before position k. */
    public static Term before(Term k) {
        Var q = Var.fresh("q", Sort.PID);
        return count(q, lt(apply(Function.POSITION, q), k));
    }

    private static Term remainder(Term i) {
        return apply(Function.POSITION, apply(Function.IN_TURN, i));
    }

    private static Term isPosition(Term i) {
        return and(le(integer(0), i), lt(i, n()));
    }

    @Override
    public Term formula() {
        return formula;
    }
}
