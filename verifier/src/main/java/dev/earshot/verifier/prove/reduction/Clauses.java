package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.reduction.lemmas.DoubleCountedRelation;
import dev.earshot.verifier.prove.reduction.lemmas.ResidueLemmaGuesser;
import dev.earshot.verifier.prove.reduction.quorums.QuorumSetSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Turns a leaf into clauses that are unsatisfiable together only if the leaf is valid: hypotheses and negated goal
 * without existentials and counts, the axioms of the sets that counts became, and seeds.
 */
public final class Clauses {
    /** A clause over more variables than this is broken up where possible. */
    private static final int ARITY = 3;

    /** Z3 walks some formulas as trees, without counting that as effort. A clause with more nodes is cut up. */
    private static final int LARGEST_TREE = 1 << 20;

    private static final int LARGEST_PIECE = 100;

    private final List<Clause> clauses = new ArrayList<>();
    private final ClauseEncoding encoding;
    private final Sets sets;
    private final DerivationTrail trail;
    private final QuorumSetSelector focus = new QuorumSetSelector(Sets.CARD);
    private boolean isGoal;
    private final UnaryOperator<Term> inPieces = Rewriting.rewriter(this::piece);
    private int skolems;
    private int proxies;

    private Clauses(ClauseEncoding encoding, Sets sets, DerivationTrail trail) {
        this.encoding = encoding;
        this.sets = sets;
        this.trail = trail;
    }

    /** The clauses of a leaf. */
    @SuppressWarnings("exports")
    public static List<Clause> of(Leaf leaf, ClauseEncoding encoding) {
        return of(leaf, encoding, new DerivationTrail());
    }

    /** The same, with notes from which they can be derived. */
    @SuppressWarnings("exports")
    public static List<Clause> of(Leaf leaf, ClauseEncoding encoding, DerivationTrail trail) {
        Clauses result = new Clauses(encoding, new Sets(encoding, leaf.senders(), trail), trail);
        for (Labelled hypothesis : leaf.hypotheses()) {
            result.add(hypothesis.label(), trail.premise(NormalForm.of(hypothesis.formula())));
        }

        Labelled goal = leaf.sequent().goal();
        result.isGoal = true;
        result.add("not " + goal.label(), trail.premise(NormalForm.of(Terms.not(goal.formula()))));
        result.lemmas(leaf);
        List<Clause> all = new ArrayList<>(result.clauses);
        if (encoding.has(EncodingFeature.BY_QUORUMS)) {
            all.addAll(result.sets.quorums(leaf.formulas()));
            result.focus.marks().forEach(mark -> all.add(Clause.of(mark)));
        } else {
            all.addAll(result.sets.axioms());
        }
        if (encoding.has(EncodingFeature.FURTHER)) {
            all.addAll(Extremes.of(all, goal.formula()));
        }
        all.addAll(Seeds.of(all, encoding));
        all.addAll(RingAxioms.of(all, encoding));
        return all;
    }

    private void lemmas(Leaf leaf) {
        if (encoding.has(EncodingFeature.PROGRESSIONS)) {
            ResidueLemmaGuesser.of(leaf.formulas()).forEach(lemma -> add("number of positions", trail.lemma(lemma)));
        }
        if (encoding.has(EncodingFeature.DOUBLE_COUNTING)) {
            for (DoubleCountedRelation relation : DoubleCountedRelation.in(leaf.formulas())) {
                add("double counting", trail.derived(relation.lemma(), relation::derive));
                leaf.hypotheses().forEach(each -> instantiate(each.label(), each.formula(), relation.longest()));
                Labelled goal = leaf.sequent().goal();
                instantiate("not " + goal.label(), Terms.not(goal.formula()), relation.longest());
            }
        }
    }

    /** Adds an instance of "for each process there is", whose witness is then a constant with sets of its own. */
    private void instantiate(String origin, Term premise, Term process) {
        if (trail.premise(NormalForm.of(premise)) instanceof Bind all
                && all.is(Binder.FOR_ALL)
                && all.variables().stream().map(Var::sort).toList().equals(List.of(Sort.PID))
                && NormalForm.isQuantified(all.body())) {
            add(origin, trail.instance(all, List.of(process)));
        }
    }

    private void add(String origin, Term formula) {
        trail.within(() -> takeApart(origin, formula));
    }

    private void takeApart(String origin, Term formula) {
        if (formula instanceof Apply apply && apply.is(Operator.AND)) {
            apply.arguments().forEach(part -> add(origin, part));
        } else if (formula instanceof Bind bind && bind.is(Binder.FOR_ALL)) {
            add(origin, renewed(bind));
        } else if (formula instanceof Bind bind && bind.is(Binder.EXISTS)) {
            add(origin, skolemised(bind));
        } else if (formula instanceof Apply apply && apply.is(Operator.OR) && NormalForm.isQuantified(apply)) {
            disjunction(origin, apply.arguments());
        } else if (formula != Literal.TRUE) {
            clause(origin, formula);
        }
    }

    private Term renewed(Bind bind) {
        return trail.instance(bind, bind.variables().stream().map(Var::renewed).toList());
    }

    private Term skolemised(Bind bind) {
        List<Var> free = List.copyOf(bind.free());
        List<Term> witnesses = new ArrayList<>();
        for (Var variable : bind.variables()) {
            Function witness = Function.of(
                    variable.name() + "?" + ++skolems,
                    free.stream().map(Var::sort).toList(),
                    variable.sort(),
                    Role.SKOLEM);
            witnesses.add(Terms.apply(witness, List.copyOf(free)));
        }
        return trail.witnessed(bind, witnesses);
    }

    private void disjunction(String origin, List<Term> disjuncts) {
        List<Term> simple = new ArrayList<>();
        List<Term> quantified = new ArrayList<>();
        for (Term disjunct : disjuncts) {
            Term opened = disjunct;
            while (opened instanceof Bind bind && bind.is(Binder.EXISTS)) {
                opened = skolemised(bind);
            }
            (NormalForm.isQuantified(opened) ? quantified : simple).add(opened);
        }
        if (quantified.isEmpty()) {
            add(origin, Terms.or(simple));
            return;
        }
        Term last = quantified.get(quantified.size() - 1);
        for (Term other : quantified) {
            if (other != last || mustBeNamed(other, simple)) {
                simple.add(proxy(origin, other));
            }
        }
        if (mustBeNamed(last, simple)) {
            add(origin, Terms.or(simple));
        } else {
            distribute(origin, simple, last);
        }
    }

    /** Whether pulling out the variables of the disjunct would give a clause over too many. */
    private static boolean mustBeNamed(Term disjunct, List<Term> others) {
        return disjunct instanceof Bind bind
                && Terms.or(others).free().size() + bind.variables().size() > ARITY
                && !bind.free().isEmpty()
                && bind.free().size() < ARITY;
    }

    private void distribute(String origin, List<Term> simple, Term quantified) {
        List<Term> disjuncts = new ArrayList<>(simple);
        if (quantified instanceof Bind bind) {
            disjuncts.add(renewed(bind));
            add(origin, Terms.or(disjuncts));
        } else if (quantified instanceof Apply apply && apply.is(Operator.AND)) {
            for (Term part : apply.arguments()) {
                List<Term> withPart = new ArrayList<>(simple);
                withPart.add(part);
                add(origin, Terms.or(withPart));
            }
        } else {
            disjuncts.addAll(((Apply) quantified).arguments());
            disjunction(origin, disjuncts);
        }
    }

    /** A predicate over the free variables that implies the formula. */
    private Term proxy(String origin, Term formula) {
        List<Var> free = List.copyOf(formula.free());
        Function proxy =
                Function.of("proxy" + ++proxies, free.stream().map(Var::sort).toList(), Sort.BOOL, Role.PROXY);
        Term named = Terms.apply(proxy, List.copyOf(free));
        trail.named(named, formula);
        distribute(origin, List.of(Terms.not(named)), formula);
        return named;
    }

    /** A new predicate that is defined to be equivalent to a large formula; any other term stays. */
    private Term piece(Term term) {
        if (!(term instanceof Apply apply) || term.sort() != Sort.BOOL || apply.size() <= LARGEST_PIECE) {
            return term;
        }
        List<Var> free = List.copyOf(term.free());
        Function name =
                Function.of("piece" + ++proxies, free.stream().map(Var::sort).toList(), Sort.BOOL, Role.NAME);
        Term named = Terms.apply(name, List.copyOf(free));
        trail.defined(named, term);
        clauses.add(new Clause(
                "definition of " + name.name(),
                free,
                Terms.eq(named, term),
                free.isEmpty() ? List.of() : List.of(List.of(named))));
        return named;
    }

    private void clause(String origin, Term matrix) {
        Term plain = sets.withoutCounts(matrix);
        List<Var> variables = List.copyOf(plain.free());
        QuorumSetSelector.DefaultTriggers usual = marked -> Triggers.of(variables, plain, isGoal, marked);
        List<List<Term>> patterns = new ArrayList<>(
                encoding.has(EncodingFeature.BY_QUORUMS)
                        ? focus.patterns(plain, usual)
                        : usual.patterns(sets.makers(plain)));
        if (encoding.has(EncodingFeature.FURTHER)) {
            patterns.addAll(Triggers.ofProxy(variables, plain));
        }
        if (encoding.has(EncodingFeature.TALLIES)) {
            patterns.addAll(Triggers.ofTallies(variables, plain));
        }
        Term stated = plain instanceof Apply apply && apply.size() > LARGEST_TREE ? inPieces.apply(plain) : plain;
        clauses.add(new Clause(origin, variables, stated, patterns));
        trail.clause(stated, matrix);
        for (Term fact : Sets.ofSums(matrix, plain.free())) {
            clauses.add(new Clause("sum of counts", variables, sets.withoutCounts(fact), patterns));
        }
    }
}
