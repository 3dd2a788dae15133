package dev.earshot.verifier.prove.reduction.distinct;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Holders;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The distinct values that some processes hold. Each formula that is made here is true in every finite group.
 *
 * @param size how many there are
 */
record Values(Term size, Holders holders) {
    /** The same with free variables replaced. */
    Values with(Map<Var, Term> arguments) {
        return new Values(Rewriting.substitute(size, arguments), holders.with(arguments));
    }

    Sort sort() {
        return holders.value().sort();
    }

    /** There are from 0 to n. */
    Term bounded() {
        return and(le(integer(0), size), le(size, n()));
    }

    /** If there are more than k, then k + 1 processes differ. */
    Term named(int k) {
        List<Var> some = processes(k + 1);
        return or(le(size, integer(k)), exists(some, differ(some)));
    }

    /** If k + 1 processes differ, there are more than k. */
    Term counted(int k) {
        List<Var> some = processes(k + 1);
        return or(lt(integer(k), size), forAll(some, not(differ(some))));
    }

    /**
     * There are at most as many as holders, and as many exactly if no two holders have one value: the map from holders to
     * values is onto, and between finite sets of one size such a map is one-to-one.
     */
    Term oneEach() {
        Var p = Var.fresh("p", Sort.PID);
        Term many = Terms.count(p, holders.holds(p));
        List<Var> two = processes(2);
        Term shared = and(
                holders.holds(two.get(0)),
                holders.holds(two.get(1)),
                not(eq(two.get(0), two.get(1))),
                eq(holders.value(two.get(0)), holders.value(two.get(1))));
        Term some = exists(two, shared);
        return and(le(size, many), or(le(many, size), some), or(lt(size, many), not(some)));
    }

    /** If the others hold all these values but at most k, there are at most k more than of theirs. */
    Term among(Values others, int k) {
        return covered(others.holders, others.size, k);
    }

    /**
     * If the processes that one set has more than another hold all these values but at most k, there are at most k more
     * than such processes.
     *
     * @param value the value of a process
     */
    Term among(Counted all, Counted but, UnaryOperator<Term> value, int k) {
        Var q = Var.fresh("q", Sort.PID);
        Term between = and(all.has(q), not(but.has(q)));
        Term outside = exists(q, and(but.has(q), not(all.has(q))));
        return or(outside, covered(new Holders(q, between, value.apply(q)), sub(all.size(), but.size()), k));
    }

    /** Some process holds the greatest value, or the least, if any holds one; and what is valid holds of it too. */
    Term withExtreme(boolean greatest, UnaryOperator<Term> valid) {
        Var p = Var.fresh("p", Sort.PID);
        Var extreme = Var.fresh(greatest ? "greatest" : "least", Sort.PID);
        Term ordered = le(holders.value(greatest ? p : extreme), holders.value(greatest ? extreme : p));
        Term isExtreme = forAll(p, implies(holders.holds(p), and(holders.holds(extreme), ordered)));
        return exists(extreme, and(isExtreme, valid.apply(extreme)));
    }

    /** What is valid holds of a process too that is a witness of the existential, if there is any. */
    static Term withWitness(Bind some, UnaryOperator<Term> valid) {
        Var witness = Var.fresh("sender", Sort.PID);
        Term isWitness = implies(some, Rewriting.instantiate(some, List.of(witness)));
        return exists(witness, and(isWitness, valid.apply(witness)));
    }

    private Term covered(Holders others, Term atMost, int k) {
        List<Var> some = processes(k + 1);
        Var q = Var.fresh("q", Sort.PID);
        List<Term> lacking = new ArrayList<>(List.of(differ(some)));
        some.forEach(p -> lacking.add(forAll(q, not(and(others.holds(q), eq(others.value(q), holders.value(p)))))));
        return or(le(size, add(atMost, integer(k))), exists(some, and(lacking)));
    }

    /** That all of them hold a value, and no two the same. */
    private Term differ(List<Var> some) {
        List<Term> all = new ArrayList<>();
        for (int i = 0; i < some.size(); i++) {
            all.add(holders.holds(some.get(i)));
            for (int j = 0; j < i; j++) {
                all.add(not(eq(holders.value(some.get(j)), holders.value(some.get(i)))));
            }
        }
        return and(all);
    }

    private static List<Var> processes(int number) {
        return Stream.generate(() -> Var.fresh("holder", Sort.PID))
                .limit(number)
                .toList();
    }
}
