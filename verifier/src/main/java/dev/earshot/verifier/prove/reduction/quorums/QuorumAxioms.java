package dev.earshot.verifier.prove.reduction.quorums;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;
import static dev.earshot.verifier.prove.reduction.quorums.QuorumSetSelector.central;
import static dev.earshot.verifier.prove.reduction.quorums.QuorumSetSelector.near;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Axioms on how many honest members a set has, and how many liars. They are true whichever set is taken for the liars:
 * each says that an inequality of sizes holds, or names a process that breaks it.
 */
public final class QuorumAxioms {
    private final Function size;
    private final Function membership;
    private final Term liars;
    private final Var s;
    private final Var t;
    private final Var u;

    /**
     * For one set of liars, which has no variables.
     *
     * @param size gives the size of a set
     * @param membership tells whether a process is in a set
     */
    public QuorumAxioms(Function size, Function membership, Term liars) {
        this.size = size;
        this.membership = membership;
        this.liars = liars;
        this.s = Var.fresh("s", liars.sort());
        this.t = Var.fresh("t", liars.sort());
        this.u = Var.fresh("u", liars.sort());
    }

    /** The function that gives the number of the members of a set that are no liars. */
    static Function honestMembers(Sort sets) {
        return Function.of("honest members", List.of(sets), Sort.INT, Role.SET);
    }

    /** Notes what the number of honest members means. */
    public void define(DerivationTrail trail) {
        Var q = Var.fresh("q", Sort.PID);
        trail.defined(honest(s), count(q, and(in(q, s), isHonest(q))));
    }

    /** The axioms of all sets. */
    public List<TriggeredAxiom> axioms() {
        List<TriggeredAxiom> axioms = new ArrayList<>(ofOneSet());
        axioms.addAll(List.of(moreHonest(), moreLying(), honestInBoth(), heardButNotCounted(), countedTwice()));
        return axioms;
    }

    private List<TriggeredAxiom> ofOneSet() {
        Term zero = integer(0);
        Term member = witness("honest member", s);
        Term outsider = witness("honest outsider", s);
        Term liar = witness("lying member", s);
        Term other = witness("lying outsider", s);
        Term bounds = and(le(zero, honest(s)), le(honest(s), honest()), le(zero, lying(s)), le(lying(s), size(liars)));
        return List.of(
                TriggeredAxiom.of("liars", and(le(integer(1), n()), le(zero, size(liars)), le(size(liars), n()))),
                TriggeredAxiom.of("parts", bounds, size(s)),
                TriggeredAxiom.of("focus", near(member), central(s), member),
                ofOne("honest member", or(le(honest(s), zero), and(isHonest(member), in(member, s)))),
                ofOne("honest outsider", or(le(honest(), honest(s)), and(isHonest(outsider), not(in(outsider, s))))),
                ofOne("lying member", or(le(lying(s), zero), and(in(liar, liars), in(liar, s)))),
                ofOne("lying outsider", or(le(size(liars), lying(s)), and(in(other, liars), not(in(other, s))))));
    }

    private TriggeredAxiom moreHonest() {
        Term more = witness("more honest", s, t);
        return ofTwo("more honest", or(le(honest(s), honest(t)), and(isHonest(more), in(more, s), not(in(more, t)))));
    }

    private TriggeredAxiom moreLying() {
        Term liar = witness("more lying", s, t);
        return ofTwo("more lying", or(le(lying(s), lying(t)), and(in(liar, liars), in(liar, s), not(in(liar, t)))));
    }

    private TriggeredAxiom honestInBoth() {
        Term common = witness("honest in both", s, t);
        return ofTwo(
                "honest in both",
                or(le(add(honest(s), honest(t)), honest()), and(isHonest(common), in(common, s), in(common, t))));
    }

    /** Here and in the next, t is a part of the mailbox u. That is why they are chosen; they are true of any three sets. */
    private TriggeredAxiom heardButNotCounted() {
        Term missed = witness("heard but not counted", s, t, u);
        Term arrive = le(add(honest(s), honest(u)), add(honest(), honest(t)));
        return TriggeredAxiom.of(
                "heard but not counted",
                or(arrive, and(isHonest(missed), in(missed, s), in(missed, u), not(in(missed, t)))),
                near(s),
                size(s),
                partOf(t, u));
    }

    private TriggeredAxiom countedTwice() {
        Term twice = witness("counted twice", s, t, u);
        Term fit = le(add(size(s), size(t)), size(u));
        Term beyond = or(and(in(twice, s), in(twice, t)), and(or(in(twice, s), in(twice, t)), not(in(twice, u))));
        return TriggeredAxiom.of("counted twice", or(fit, beyond), partOf(s, u), partOf(t, u));
    }

    /** Marks a part of a mailbox, with variables, to be compared with the whole. */
    public TriggeredAxiom inMailbox(Term part, Term mailbox) {
        Term marks = and(partOf(part, mailbox), near(mailbox), isMentioned(mailbox));
        return TriggeredAxiom.of("focus", marks, near(part), size(part));
    }

    /** Marks what one central receiver counts, a set with variables, to be counted for each other one too. */
    public TriggeredAxiom forOtherReceivers(Term part, Var receiver) {
        Map<Var, Term> renewed = new HashMap<>();
        part.free().forEach(variable -> renewed.put(variable, variable.renewed()));
        Term other = Rewriting.substitute(part, renewed);
        Term same = Rewriting.substitute(other, (Var) renewed.getOrDefault(receiver, receiver), receiver);
        Term marks = and(central(same), near(same), isMentioned(same));
        return TriggeredAxiom.of("focus", marks, central(other), size(other), central(part));
    }

    /** True, and brings the size into the solver's sight. */
    private Term isMentioned(Term set) {
        return le(integer(0), size(set));
    }

    private static Term partOf(Term part, Term whole) {
        return apply(Function.of("part of", List.of(part.sort(), whole.sort()), Sort.BOOL, Role.SEED), part, whole);
    }

    private TriggeredAxiom ofOne(String name, Term matrix) {
        return TriggeredAxiom.of(name, matrix, near(s), size(s));
    }

    private TriggeredAxiom ofTwo(String name, Term matrix) {
        return TriggeredAxiom.of(name, matrix, near(s), size(s), near(t), size(t));
    }

    private Term size(Term set) {
        return apply(size, set);
    }

    private Term honest() {
        return sub(n(), size(liars));
    }

    private Term honest(Term set) {
        return apply(honestMembers(set.sort()), set);
    }

    private Term lying(Term set) {
        return sub(size(set), honest(set));
    }

    private Term isHonest(Term process) {
        return not(in(process, liars));
    }

    private Term in(Term process, Term set) {
        return apply(membership, process, set);
    }

    private static Term witness(String name, Term... sets) {
        List<Sort> sorts = Arrays.stream(sets).map(Term::sort).toList();
        return apply(Function.of(name, sorts, Sort.PID, Role.SKOLEM), sets);
    }
}
