package dev.earshot.verifier.prove.reduction.distinct;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Holders;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The numbers of distinct values in one sequent. The reader writes such a number as the count of the first holders of
 * each value, and sizes of sets say nothing useful of that. So each becomes a function, of which the proof knows only
 * lemmas. What follows from these for any function follows for the number.
 */
public final class ValueCounts {
    private final UnaryOperator<Term> canonical;
    private final UnaryOperator<Term> named;
    private final Map<Term, Term> sizes = new HashMap<>();
    private final Map<Function, Values> all = new LinkedHashMap<>();
    private final Set<Function> ofGoal = new HashSet<>();

    /**
     * For one sequent.
     *
     * @param canonical gives one term for all that differ in their bound variables only
     * @param named prepares a term for the solver, as those of the sequent are
     */
    public ValueCounts(UnaryOperator<Term> canonical, UnaryOperator<Term> named) {
        this.canonical = canonical;
        this.named = named;
    }

    /** The plain sequent with functions in the place of the numbers. */
    public Sequent abstracted(Sequent plain) {
        List<Labelled> hypotheses = new ArrayList<>();
        UnaryOperator<Term> abstraction = Rewriting.rewriter(this::abstracted);
        for (Labelled hypothesis : plain.hypotheses()) {
            hypotheses.add(new Labelled(hypothesis.label(), abstraction.apply(hypothesis.formula())));
        }
        Term goal = abstraction.apply(plain.goal().formula());
        if (!all.isEmpty()) {
            ofGoal.addAll(Rewriting.functions(goal));
            ofGoal.retainAll(all.keySet());
        }
        return new Sequent(plain.name(), hypotheses, new Labelled(plain.goal().label(), goal));
    }

    private Term abstracted(Term part) {
        Optional<Holders> found = Holders.counted(part, canonical);
        if (found.isEmpty()) {
            return part;
        }
        return sizes.computeIfAbsent(canonical.apply(part), key -> {
            Holders holders = found.get();
            String of = Rewriting.functions(holders.value()).stream()
                    .map(each -> " " + each.name())
                    .collect(Collectors.joining());
            List<Var> free = List.copyOf(part.free());
            Function function = Function.of(
                    "distinct" + (all.size() + 1) + of,
                    free.stream().map(Var::sort).toList(),
                    Sort.INT,
                    Role.SKOLEM);
            Term size = Terms.apply(function, List.copyOf(free));
            all.put(
                    function,
                    new Values(
                            size,
                            new Holders(
                                    holders.process(), named.apply(holders.holds()), named.apply(holders.value()))));
            return size;
        });
    }

    /** Whether the goal speaks of such a number. */
    public boolean areInGoal() {
        return !ofGoal.isEmpty();
    }

    /**
     * The lemmas for a part of the sequent; empty if that has no numbers of values.
     *
     * @param about the constants for which the goal is to be shown
     */
    public Optional<Lemmas> lemmas(Sequent part, List<Term> about) {
        return all.isEmpty() || Collections.disjoint(part.functions(), all.keySet())
                ? Optional.empty()
                : Optional.of(new Lemmas(part, about, all, ofGoal, canonical));
    }
}
