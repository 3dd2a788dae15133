package dev.earshot.verifier.prove.reduction;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.ge;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What holds of the sizes of all sets of processes.
 *
 * <p>Each axiom is an instance of one scheme. For integers a_i and b: {@code sum a_i * card(S_i) + b * n >= 0}, or
 * there is a process w with {@code sum a_i * [w in S_i] + b < 0}. This holds because summing the second left side over
 * all processes gives the first. The process is given by a function of the sets.
 */
final class SetAxioms {
    private static final Var S = Var.fresh("s", Sets.SET);
    private static final Var T = Var.fresh("t", Sets.SET);
    private static final Var U = Var.fresh("u", Sets.SET);
    private static final Var E = Var.fresh("e", Sort.PID);
    private static final Var F = Var.fresh("f", Sort.PID);

    private static final int PUT_OFF = 3;

    private SetAxioms() {}

    static List<Clause> ofAllSets(ClauseEncoding encoding) {
        List<Clause> axioms = new ArrayList<>();
        axioms.add(new Clause("n", List.of(), le(integer(1), n()), List.of()));
        axioms.add(axiom("bound", List.of(S), and(le(integer(0), card(S)), le(card(S), n())), card(S)));
        axioms.add(axiom("elem", List.of(E, S), implies(in(E, S), ge(card(S), integer(1))), in(E, S)));
        List<List<Term>> all = new ArrayList<>(List.of(List.of(in(E, S))));
        if (encoding.has(EncodingFeature.FURTHER)) {
            all.add(List.of(apply(Triggers.seed(Sort.PID), E), card(S)));
        }
        axioms.add(new Clause("co-elem", List.of(E, S), or(in(E, S), lt(card(S), n())), all));

        Term inside = witness("member", S);
        Term outside = witness("outsider", S);
        Clause member = axiom("wit", List.of(S), or(le(card(S), integer(0)), in(inside, S)), card(S));
        Clause outsider = axiom("co-wit", List.of(S), or(ge(card(S), n()), not(in(outside, S))), card(S));
        if (encoding.has(EncodingFeature.BY_SENDERS)) {
            // the last one has an instance for each process, and thresholds do without it
            int used =
                    encoding.has(EncodingFeature.LARGE_SETS) ? 2 : encoding.has(EncodingFeature.FEW_INSTANCES) ? 3 : 4;
            Stream.concat(Stream.of(member, outsider), ofTwoSets().stream().limit(used))
                    .forEach(axiom -> axioms.add(ofCompared(axiom)));
            if (encoding.has(EncodingFeature.SUBGROUPS)) {
                axioms.add(ofCompared(within()));
            }
            return axioms;
        }
        axioms.addAll(List.of(member, outsider));
        axioms.addAll(ofTwoSets());
        if (encoding.has(EncodingFeature.FURTHER)) {
            axioms.addAll(ofTwoSetsAndTheRest());
            axioms.add(twoMore());
        }
        if (encoding.has(EncodingFeature.THREE_SETS)) {
            axioms.addAll(ofThreeSets());
        }
        return axioms;
    }

    /** The mark of the sets that are compared with each other, in the tiers that go by senders. It says nothing. */
    static Term isCompared(Term set) {
        return apply(Triggers.seed(Sets.SET), set);
    }

    /** The same axiom, used for marked sets only. Its witnesses lead to further sets, which are put off. */
    private static Clause ofCompared(Clause axiom) {
        List<Term> pattern =
                new ArrayList<>(axiom.variables().contains(E) ? axiom.patterns().get(0) : List.of());
        axiom.variables().stream().filter(it -> it.sort() == Sets.SET).forEach(set -> pattern.add(isCompared(set)));
        return new Clause(axiom.origin(), axiom.variables(), axiom.matrix(), List.of(pattern), PUT_OFF);
    }

    /** A set that is larger than another has a member outside it. */
    private static Clause larger() {
        Term more = witness("more", S, T);
        return axiom(
                "sub", List.of(S, T), or(le(card(S), card(T)), and(in(more, S), not(in(more, T)))), card(S), card(T));
    }

    private static List<Clause> ofTwoSets() {
        Term common = witness("common", S, T);
        Term neither = witness("neither", S, T);
        Term gained = witness("gained", S, T);
        return List.of(
                larger(),
                axiom(
                        "overlap",
                        List.of(S, T),
                        or(le(add(card(S), card(T)), n()), and(in(common, S), in(common, T))),
                        card(S),
                        card(T)),
                axiom(
                        "cover",
                        List.of(S, T),
                        or(ge(add(card(S), card(T)), n()), and(not(in(neither, S)), not(in(neither, T)))),
                        card(S),
                        card(T)),
                axiom(
                        "strict",
                        List.of(E, S, T),
                        implies(
                                and(in(E, T), not(in(E, S))),
                                or(lt(card(S), card(T)), and(in(gained, S), not(in(gained, T))))),
                        in(E, S),
                        in(E, T)));
    }

    /**
     * One process in both sets, or in none of them, says something of their sizes unless another one makes up for it.
     */
    private static List<Clause> ofTwoSetsAndTheRest() {
        Term shared = witness("shared", S, T);
        Term missing = witness("missing", S, T);
        Term sum = add(card(S), card(T));
        return List.of(
                axiom(
                        "apart",
                        List.of(E, S, T),
                        or(in(E, S), in(E, T), lt(sum, n()), and(in(shared, S), in(shared, T))),
                        in(E, S),
                        in(E, T)),
                axiom(
                        "joint",
                        List.of(E, S, T),
                        implies(
                                and(in(E, S), in(E, T)),
                                or(lt(n(), sum), and(not(in(missing, S)), not(in(missing, T))))),
                        in(E, S),
                        in(E, T)));
    }

    /** More than two sets can hold apart, or more than a third one covers of what two have in common, has a witness. */
    private static List<Clause> ofThreeSets() {
        Term w = witness("common to three", S, T, U);
        Term small = le(add(card(S), card(T), card(U)), add(n(), n()));
        Term meet = and(in(w, S), in(w, T), in(w, U));
        return List.of(axiom("three", List.of(S, T, U), or(small, meet), card(S), card(T), card(U)), beyond());
    }

    private static Clause beyond() {
        Term w = witness("common to two", S, T, U);
        Term covered = le(add(card(S), card(T)), add(n(), card(U)));
        return axiom(
                "beyond",
                List.of(S, T, U),
                or(covered, and(in(w, S), in(w, T), not(in(w, U)))),
                card(S),
                card(T),
                card(U));
    }

    /** Two sets that are together larger than a third one meet, or have a member outside it. */
    private static Clause within() {
        Term w = witness("crowded out", S, T, U);
        return axiom(
                "within",
                List.of(S, T, U),
                or(
                        le(add(card(S), card(T)), card(U)),
                        and(in(w, S), in(w, T)),
                        and(or(in(w, S), in(w, T)), not(in(w, U)))),
                card(S),
                card(T),
                card(U));
    }

    /** Two processes that one set has and another has not make it larger by two, unless others make up for them. */
    private static Clause twoMore() {
        Term made = witness("made up", S, T);
        return axiom(
                "two more",
                List.of(E, F, S, T),
                or(
                        eq(E, F),
                        in(E, S),
                        in(F, S),
                        not(in(E, T)),
                        not(in(F, T)),
                        lt(add(card(S), integer(1)), card(T)),
                        and(in(made, S), not(in(made, T)))),
                in(E, S),
                in(F, S),
                in(E, T),
                in(F, T));
    }

    private static Term card(Term set) {
        return apply(Sets.CARD, set);
    }

    private static Term in(Term process, Term set) {
        return apply(Sets.IN, process, set);
    }

    private static Term witness(String name, Term... sets) {
        Function witness = Function.of(name, Collections.nCopies(sets.length, Sets.SET), Sort.PID, Role.SKOLEM);
        return apply(witness, sets);
    }

    private static Clause axiom(String name, List<Var> variables, Term matrix, Term... pattern) {
        return new Clause(name, variables, matrix, List.of(List.of(pattern)));
    }
}
