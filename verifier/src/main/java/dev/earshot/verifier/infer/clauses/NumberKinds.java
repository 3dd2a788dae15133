package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sorts the integers of an algorithm into kinds, such as ballots, lengths and the numbers of processes. Two integers are
 * of one kind if the code or a claim assigns one to the other or compares them, directly or through others. A lemma
 * seldom compares two kinds.
 *
 * <p>For example, {@code a.round > b.round || a.round == b.round && a.owner > b.owner} makes the rounds one kind and the
 * owners another. It also shows that owners break the ties between rounds.
 */
final class NumberKinds {
    /** The keys or indices of a collection. */
    private record Key(Function function, int argument) {}

    /** A forest over functions and bound variables. Those of one kind have the same root. */
    private final Map<Object, Object> parents = new HashMap<>();

    private final Map<Function, Function> now = new HashMap<>();
    private final Set<Term> comparisons = new HashSet<>();

    /** The keys for which each variable of a clause stands. */
    private final Map<Term, Set<Key>> keys = new HashMap<>();

    /** Pairs of kinds, of which the second is compared where the first is equal. */
    private final Set<List<Object>> tieBreaks = new HashSet<>();

    /** The very functions that are compared there. */
    private final Set<Object> tieBreakers = new HashSet<>();

    NumberKinds(RoundSystem system) {
        for (Tense tense : Tense.values()) {
            system.functions().forEach(function -> now.put(tense.of(function), function));
        }
        List<Term> code = new ArrayList<>(List.of(system.initial().formula(Tense.NOW)));
        List<MailboxOperator> operators = new ArrayList<>();
        for (RoundRelation round : system.rounds()) {
            code.addAll(List.of(round.formula(), round.sends()));
            round.defined().forEach(operation -> code.add(operation.condition()));
            round.arrival().ifPresent(arrival -> code.add(arrival.safe()));
            operators.addAll(round.operators());
        }
        for (MailboxOperator operator : operators) {
            code.addAll(List.of(operator.member(), operator.key()));
            if (operator.function().result() == Sort.INT && operator.key().sort() == Sort.INT) {
                unite(sources(List.of(operator.result(), operator.key())));
            }
        }
        code.forEach(formula -> Rewriting.visit(formula, part -> compare(part, true)));
        system.claims().stream()
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> Rewriting.visit(at.formula(), part -> compare(part, false)));
        code.forEach(formula -> Rewriting.visit(formula, this::noticeTieBreak));
        operators.forEach(operator -> operator.member().operands(Operator.AND).stream()
                .filter(this::isTie)
                .forEach(tie -> noteTieBreak(tie, List.of(operator.key()))));
    }

    /** From now on the variable is of the kind of this argument of the function, as well as of those noted before. */
    void noteKey(Var variable, Function function, int argument) {
        keys.computeIfAbsent(variable, any -> new LinkedHashSet<>())
                .add(new Key(now.getOrDefault(function, function), argument));
    }

    /** Whether they are of different kinds, and one reads the state. Anything may be compared with a constant or the phase. */
    boolean areApart(Term one, Term other) {
        List<Object> these = kinds(List.of(one));
        List<Object> those = kinds(List.of(other));
        return one.sort() == Sort.INT
                && (StateSlots.readsState(one) || StateSlots.readsState(other))
                && Stream.of(one, other)
                        .map(it -> sources(List.of(it)))
                        .noneMatch(it -> it.isEmpty()
                                || it.contains(Vocabulary.PHASE)
                                || it.stream().anyMatch(Var.class::isInstance))
                && these.stream().noneMatch(those::contains);
    }

    /** Whether the code compares numbers like the minor one where those like the major one are equal. */
    boolean breaksTies(Term minor, Term major) {
        return kinds(List.of(major)).stream()
                .anyMatch(first ->
                        kinds(List.of(minor)).stream().anyMatch(second -> tieBreaks.contains(List.of(first, second))));
    }

    /** Whether the code breaks some tie by this very number, and not only by one of its kind. */
    boolean isTieBreaker(Term number) {
        return !Collections.disjoint(tieBreakers, sources(List.of(number)));
    }

    /** @param isOfCode a claim may bound any counter by the phase, and so does not make it a phase */
    private void compare(Term term, boolean isOfCode) {
        if (term instanceof Apply entry && entry.symbol() instanceof Function function && now.containsKey(function)) {
            for (int i = 1; i < entry.arity(); i++) {
                Set<Object> met = sources(List.of(entry.argument(i)));
                met.add(new Key(now.get(function), i));
                unite(met);
            }
        }
        if (term instanceof Apply test
                && PredicateMiner.isComparison(test)
                && test.argument(0).sort() == Sort.INT) {
            Set<Object> met = sources(test.arguments());
            if (isOfCode) {
                comparisons.add(test);
            } else {
                met.remove(Vocabulary.PHASE);
            }
            unite(met);
        }
    }

    private void noticeTieBreak(Term term) {
        if (!(term instanceof Apply junction && term.sort() == Sort.BOOL)) {
            return;
        }
        List<Term> tests = junction.arguments().stream()
                .map(it -> it instanceof Apply not && not.is(Operator.NOT) ? not.argument(0) : it)
                .filter(this::comparesFields)
                .toList();
        for (Term tie : tests.stream().filter(this::isTie).toList()) {
            tests.stream()
                    .map(Apply.class::cast)
                    .filter(it -> !it.is(Operator.EQ))
                    .forEach(order -> noteTieBreak(tie, order.arguments()));
        }
    }

    private boolean comparesFields(Term test) {
        return comparisons.contains(test)
                && ((Apply) test)
                        .arguments().stream()
                                .allMatch(side ->
                                        !Set.of(Vocabulary.PHASE, Function.N).containsAll(sources(List.of(side))));
    }

    /** Whether the code tests an equality, or reaches this test only if the two sides are equal. */
    private boolean isTie(Term test) {
        return comparesFields(test)
                && test instanceof Apply apply
                && (apply.is(Operator.EQ)
                        || comparisons.contains(
                                apply.is(Operator.LE)
                                        ? Terms.lt(apply.argument(0), apply.argument(1))
                                        : Terms.le(apply.argument(0), apply.argument(1))));
    }

    private void noteTieBreak(Term tie, List<Term> compared) {
        tieBreakers.addAll(sources(compared));
        for (Object major : kinds(((Apply) tie).arguments())) {
            kinds(compared).stream()
                    .filter(minor -> !minor.equals(major))
                    .forEach(minor -> tieBreaks.add(List.of(major, minor)));
        }
    }

    private List<Object> kinds(List<Term> numbers) {
        return sources(numbers).stream().map(this::root).toList();
    }

    /** What the numbers are computed from, without constants. Counts and parameters are of the kind of n. */
    private Set<Object> sources(List<Term> numbers) {
        Set<Object> sources = new LinkedHashSet<>();
        Set<Term> seen = new HashSet<>();
        numbers.forEach(number -> collect(number, sources, seen));
        return sources;
    }

    private void collect(Term number, Set<Object> sources, Set<Term> seen) {
        if (number.sort() != Sort.INT || !seen.add(number)) {
            return;
        }
        if (keys.containsKey(number)) {
            sources.addAll(keys.get(number));
        } else if (number instanceof Var) {
            sources.add(number);
        } else if (number instanceof Apply apply && apply.symbol() instanceof Function function) {
            boolean isSize = function.role() == Role.PARAMETER && !apply.is(Vocabulary.PHASE);
            sources.add(isSize ? Function.N : now.getOrDefault(function, function));
        } else if (number instanceof Bind) {
            sources.add(Function.N);
        } else if (number instanceof Apply apply) {
            apply.arguments().forEach(operand -> collect(operand, sources, seen));
        }
    }

    private void unite(Set<Object> met) {
        List<Object> roots = met.stream().map(this::root).distinct().toList();
        roots.stream().skip(1).forEach(root -> parents.put(root, roots.get(0)));
    }

    private Object root(Object node) {
        Object root = node;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        return root;
    }
}
