package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.prove.reduction.distinct.Lemmas;
import dev.earshot.verifier.prove.reduction.distinct.ValueCounts;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.reduction.quorums.ExistentialToChoice;
import dev.earshot.verifier.prove.reduction.senders.SenderCountBounds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Takes a plain sequent apart into leaves.
 *
 * <p>Goals: a conjunction is proved part by part, each part using the earlier ones. A universal is proved for fresh
 * constants. In a disjunction one part is kept and the others are assumed false. An existential over values is tried
 * with witnesses. Hypotheses: existentials become fresh constants, disjunctions with a quantifier become cases. If
 * every leaf of a choice's alternative is valid, so is the sequent.
 */
public final class Splitting {
    /** How many disjunctions in a row are split into cases. */
    private static final int DEPTH = 3;

    /** The rank of an existential over values. */
    private static final int OVER_VALUES = 4;

    /** A goal without quantifiers that would fall into more parts is left to the solver, which shares them. */
    private static final int MOST_PARTS = 1024;

    private static final String DISTINCT = "meaning of distinct";

    private final String name;
    private final ValueCounts valueCounts;
    private final SenderCountBounds senders;
    private final boolean hasCases;
    private final TermMemo<Double> parts = new TermMemo<>();
    private int constants;

    private Splitting(String name, ValueCounts valueCounts, SenderCountBounds senders, boolean hasCases) {
        this.hasCases = hasCases;
        this.senders = senders;
        this.name = name;
        this.valueCounts = valueCounts;
    }

    /** The tasks that together prove the sequent; none if it is trivial. */
    public static List<Task> tasks(Sequent plain) {
        return tasks(plain, true);
    }

    /**
     * The same, with or without cases.
     *
     * @param hasCases if not, hypotheses are split only where a witness is to be guessed from them
     */
    public static List<Task> tasks(Sequent plain, boolean hasCases) {
        Naming naming = new Naming();
        List<Labelled> hypotheses = new ArrayList<>();
        ValueCounts valueCounts = new ValueCounts(new Naming.Alpha()::canonical, naming::named);
        Sequent inlined = valueCounts.abstracted(Inlining.inline(conjuncts(plain)));
        for (Labelled hypothesis : inlined.hypotheses()) {
            hypotheses.add(new Labelled(hypothesis.label(), naming.named(hypothesis.formula())));
        }
        Term goal = naming.named(inlined.goal().formula());
        SenderCountBounds senders = new SenderCountBounds(
                inlined.hypotheses().stream().map(Labelled::formula).toList(), naming::named);
        hypotheses.addAll(naming.definitions());
        Splitting splitting = new Splitting(plain.name(), valueCounts, senders, hasCases);
        ProofContext start = new ProofContext(List.of(), List.of(), DEPTH);
        for (Labelled hypothesis : hypotheses) {
            start = splitting.assume(start, hypothesis.label(), NormalForm.of(hypothesis.formula()));
        }
        return splitting.goal(start, new Labelled(plain.goal().label(), goal));
    }

    /** The plain sequent in the form that the encoding is to take apart. */
    @SuppressWarnings("exports")
    public static Sequent prepared(Sequent plain, ClauseEncoding encoding) {
        return encoding.has(EncodingFeature.BY_QUORUMS)
                ? ExistentialToChoice.inserted(plain, new Naming.Alpha()::canonical)
                : plain;
    }

    /** One hypothesis for each conjunct, below universal quantifiers too. */
    static Sequent conjuncts(Sequent sequent) {
        List<Labelled> hypotheses = new ArrayList<>();
        for (Labelled hypothesis : sequent.hypotheses()) {
            conjuncts(hypothesis.label(), hypothesis.formula(), hypotheses, new HashSet<>());
        }
        return new Sequent(sequent.name(), hypotheses, sequent.goal());
    }

    private static void conjuncts(String label, Term formula, List<Labelled> into, Set<Term> split) {
        if (formula instanceof Apply apply && apply.is(Operator.AND)) {
            apply.arguments().forEach(part -> conjuncts(label, part, into, split));
        } else if (formula instanceof Bind bind
                && bind.is(Binder.FOR_ALL)
                && bind.body() instanceof Apply apply
                && apply.is(Operator.AND)) {
            if (split.add(formula)) {
                apply.arguments().forEach(part -> conjuncts(label, Terms.forAll(bind.variables(), part), into, split));
            }
        } else if (formula != Literal.TRUE) {
            into.add(new Labelled(label, formula));
        }
    }

    /** The case with one more hypothesis in normal form. */
    private ProofContext assume(ProofContext before, String label, Term formula) {
        if (formula instanceof Apply apply && apply.is(Operator.AND)) {
            ProofContext now = before;
            for (Term part : apply.arguments()) {
                now = assume(now, label, part);
            }
            return now;
        }
        if (formula instanceof Bind bind && bind.is(Binder.EXISTS)) {
            Bind opened = Existentials.overValues(bind);
            List<Term> witnesses = new ArrayList<>();
            opened.variables().forEach(variable -> witnesses.add(constant(variable)));
            return assume(before, label, Rewriting.instantiate(opened, witnesses));
        }
        return formula == Literal.TRUE ? before : before.with(new Labelled(label, formula));
    }

    private Term constant(Var variable) {
        constants++;
        return Terms.apply(Function.of(variable.name() + "!" + constants, List.of(), variable.sort(), Role.SKOLEM));
    }

    private List<Task> goal(ProofContext now, Labelled goal) {
        if (now.isContradictory()) {
            return List.of();
        }
        Term formula = NormalForm.of(goal.formula());
        if (formula == Literal.TRUE) {
            return List.of();
        }
        if (parts(formula) > MOST_PARTS && !NormalForm.isQuantified(formula)) {
            return List.of(solved(now, new Labelled(goal.label(), formula)));
        }
        if (formula instanceof Apply apply && apply.is(Operator.AND)) {
            List<Task> tasks = new ArrayList<>();
            ProofContext proved = now;
            for (Term part : apply.arguments()) {
                tasks.addAll(goal(proved, new Labelled(goal.label(), part)));
                proved = assume(proved, goal.label() + " in part", part);
            }
            return tasks;
        }
        if (formula instanceof Bind bind && bind.is(Binder.FOR_ALL)) {
            List<Term> fresh = new ArrayList<>();
            bind.variables().forEach(variable -> fresh.add(constant(variable)));
            return goal(now.about(fresh), new Labelled(goal.label(), Rewriting.instantiate(bind, fresh)));
        }
        if (formula instanceof Apply apply && apply.is(Operator.OR)) {
            return disjunction(now, goal.label(), apply.arguments());
        }
        Labelled atom = new Labelled(goal.label(), formula);
        return hasCases || rank(formula) == OVER_VALUES ? cases(now, atom) : List.of(solved(now, atom));
    }

    /** Into how many goals a normal form without quantifiers falls. */
    private double parts(Term formula) {
        if (formula instanceof Apply all && all.is(Operator.AND)) {
            return parts.of(
                    all, it -> all.arguments().stream().mapToDouble(this::parts).sum());
        }
        return formula instanceof Apply any && any.is(Operator.OR) ? parts(any.argument(any.arity() - 1)) : 1;
    }

    private List<Task> disjunction(ProofContext now, String label, List<Term> disjuncts) {
        Term kept = kept(disjuncts);
        ProofContext assuming = now;
        for (Term disjunct : disjuncts) {
            if (disjunct != kept) {
                assuming = assume(assuming, label + " otherwise", NormalForm.of(Terms.not(disjunct)));
            }
        }
        return goal(assuming, new Labelled(label, kept));
    }

    /** An existential over values if there is one, else a conjunction, else any quantified part, else the last. */
    private static Term kept(List<Term> disjuncts) {
        Term kept = disjuncts.get(disjuncts.size() - 1);
        int best = 0;
        for (Term disjunct : disjuncts) {
            int rank = rank(disjunct);
            if (rank > best) {
                best = rank;
                kept = disjunct;
            }
        }
        return kept;
    }

    private static int rank(Term disjunct) {
        if (disjunct instanceof Bind bind && bind.is(Binder.EXISTS)) {
            return isOverValues(Existentials.overValues(bind)) ? OVER_VALUES : 2;
        }
        if (!NormalForm.isQuantified(disjunct)) {
            return 0;
        }
        return disjunct instanceof Apply apply && apply.is(Operator.AND) ? 3 : 1;
    }

    private static boolean isOverValues(Bind bind) {
        return bind.variables().stream().allMatch(variable -> variable.sort() != Sort.PID);
    }

    /** Splits the hypotheses into cases, then proves the goal in each. */
    private List<Task> cases(ProofContext now, Labelled goal) {
        Optional<Labelled> splittable = now.splits() == 0 ? Optional.empty() : now.splittable();
        if (splittable.isEmpty()) {
            return List.of(last(now, goal));
        }
        Labelled hypothesis = splittable.get();
        List<Task> tasks = new ArrayList<>();
        for (Term disjunct : ((Apply) hypothesis.formula()).arguments()) {
            ProofContext chosen = now.choosing(hypothesis, "case " + hypothesis.label() + ": " + disjunct);
            chosen = assume(chosen, hypothesis.label(), disjunct);
            if (!chosen.isContradictory()) {
                tasks.addAll(cases(chosen, goal));
            }
        }
        return tasks;
    }

    private Task last(ProofContext now, Labelled goal) {
        if (goal.formula() instanceof Bind bind && bind.is(Binder.EXISTS)) {
            Bind values = Existentials.overValues(bind);
            if (isOverValues(values)) {
                return choice(now, goal, values);
            }
        }
        return solved(now, goal);
    }

    /** One leaf, or one for each portion of lemmas on numbers of values. */
    private Task solved(ProofContext now, Labelled goal) {
        Leaf leaf = leaf(now, goal);
        Optional<Lemmas> lemmas = valueCounts.lemmas(leaf.sequent(), now.about());
        if (lemmas.isEmpty()) {
            return leaf;
        }
        ProofContext usual = assume(now, DISTINCT, NormalForm.of(lemmas.get().usual()));
        List<Choice.Alternative> alternatives = lemmas.get().ways().stream()
                .map(way -> new Choice.Alternative(
                        way.name(),
                        () -> List.of(
                                leaf(assume(usual.trying(way.name()), DISTINCT, NormalForm.of(way.lemmas())), goal))))
                .toList();
        return new Choice(now.path(), goal.formula().toString(), alternatives, !valueCounts.areInGoal());
    }

    private Leaf leaf(ProofContext now, Labelled goal) {
        return new Leaf(now.path(), new Sequent(name, now.hypotheses(), goal), senders);
    }

    private Task choice(ProofContext now, Labelled goal, Bind values) {
        List<Choice.Alternative> alternatives = new ArrayList<>();
        for (List<Term> witnesses : new Witnesses(now, values).tuples()) {
            StringBuilder witness = new StringBuilder("with");
            for (int i = 0; i < witnesses.size(); i++) {
                witness.append(i == 0 ? " " : ", ")
                        .append(values.variables().get(i).name());
                witness.append(" = ").append(witnesses.get(i));
            }
            Term instance = Rewriting.instantiate(values, witnesses);
            ProofContext tried = now.trying(witness.toString());
            alternatives.add(new Choice.Alternative(
                    witness.toString(), () -> goal(tried, new Labelled(goal.label(), instance))));
        }
        alternatives.add(new Choice.Alternative("any witness", () -> List.of(solved(now, goal))));
        return new Choice(now.path(), goal.formula().toString(), alternatives, true);
    }
}
