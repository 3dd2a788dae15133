package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.function.UnaryOperator;

/** Tests of sets, as the reader gives them. */
public final class Systems {
    public static final Function HEARD = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    public static final Function STAMP = Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE);
    public static final Function LEADS = Function.of("leads", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    public static final Term BORDER = Terms.apply(Function.of("border", List.of(), Sort.INT, Role.PARAMETER));

    /** The process whose sets are tested. */
    public static final Var P = Var.fresh("p", Sort.PID);

    public static final Term IS_LEADER = Terms.apply(LEADS, P);
    public static final UnaryOperator<Term> SENDERS = q -> Terms.apply(HEARD, P, q);
    public static final UnaryOperator<Term> TO_LEADER = q -> Terms.and(IS_LEADER, SENDERS.apply(q));
    public static final UnaryOperator<Term> LATER = q -> Terms.lt(Terms.apply(STAMP, P), Terms.apply(STAMP, q));

    private Systems() {}

    public static Term position(Term process) {
        return Terms.apply(Function.POSITION, process);
    }

    public static Term at(int position) {
        return Terms.apply(Function.IN_TURN, Terms.integer(position));
    }

    public static Term count(UnaryOperator<Term> condition) {
        Var q = Var.fresh("q", Sort.PID);
        return Terms.count(q, condition.apply(q));
    }

    /** More than half of the processes before the border. */
    public static Term firstSite(UnaryOperator<Term> set) {
        return Terms.lt(BORDER, Terms.mul(2, count(q -> Terms.and(set.apply(q), Terms.lt(position(q), BORDER)))));
    }

    /** At least half of all, with p0. */
    public static Term tie(UnaryOperator<Term> set) {
        Term twice = Terms.mul(2, count(set));
        return Terms.or(Terms.lt(Terms.n(), twice), Terms.and(Terms.eq(Terms.n(), twice), set.apply(at(0))));
    }

    /** A majority, or from 18 processes on, a majority of the first ten. */
    public static Term wrongFrom18(UnaryOperator<Term> set) {
        Term ofTen = count(q -> Terms.and(set.apply(q), Terms.lt(position(q), Terms.integer(10))));
        return Terms.or(
                Terms.lt(Terms.n(), Terms.mul(2, count(set))),
                Terms.and(Terms.le(Terms.integer(18), Terms.n()), Terms.le(Terms.integer(6), ofTen)));
    }

    public static Term row(UnaryOperator<Term> set) {
        return line(set, set, it -> Terms.div(position(it), Terms.integer(3)));
    }

    public static Term column(UnaryOperator<Term> set) {
        return line(set, set, it -> Terms.mod(position(it), Terms.integer(3)));
    }

    /** Some process in the one set has its whole line in the other. */
    public static Term line(UnaryOperator<Term> outer, UnaryOperator<Term> inner, UnaryOperator<Term> number) {
        Var q = Var.fresh("q", Sort.PID);
        Var r = Var.fresh("r", Sort.PID);
        Term gap = Terms.exists(r, Terms.and(Terms.eq(number.apply(r), number.apply(q)), Terms.not(inner.apply(r))));
        return Terms.exists(q, Terms.and(outer.apply(q), Terms.not(gap)));
    }

    public static QuorumSystem of(java.util.function.Function<UnaryOperator<Term>, Term> test) {
        return new QuorumSystem(test.apply(q -> Terms.apply(QuorumSystem.MEMBER, q)));
    }
}
