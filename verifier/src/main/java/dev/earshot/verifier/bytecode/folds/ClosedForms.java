package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Solves the recurrences of a fold. Each is a total, part of a {@link SelectionRecurrence}, or a {@link SelectionDependentRecurrence}. One that
 * reads solved ones is tried again with their values over the earlier elements.
 */
public final class ClosedForms {
    /** The value of a recurrence after the whole domain, or after an initial part of it. */
    private interface Form {
        Term after(FoldDomain part);
    }

    private final FoldDomain domain;
    private final Term survived;
    private final FirstElementEncoder forward;
    private final FirstElementEncoder backward;
    private final List<Recurrence> all;
    private final Map<Recurrence, Term> somePoint = new LinkedHashMap<>();
    private final Set<Function> constants = new HashSet<>();
    private final Map<Function, Form> forms = new HashMap<>();
    private final Map<Function, Term> increments = new HashMap<>();
    private final Map<List<Recurrence>, Optional<SelectionRecurrence>> selections = new LinkedHashMap<>();

    /** Finds closed forms for the recurrences, assuming {@code survived}: that the iteration does not throw. */
    public ClosedForms(FoldDomain domain, List<Recurrence> recurrences, Term survived, FirstElementEncoder picks) {
        this.survived = survived;
        this.domain = domain;
        this.forward = picks;
        this.backward = picks.independent(List.of());
        this.all = new ArrayList<>(recurrences);
        Map<Recurrence, Term> constant = Recurrence.state(
                all.stream().filter(each -> each.step().equals(each.current())).toList(), Recurrence::initial);
        constant.keySet().forEach(each -> constants.add(each.symbol()));
        constant.forEach((each, initial) -> forms.put(each.symbol(), part -> initial));
        all.replaceAll(
                each -> each.withStep(Recurrence.in(constant, each.step())).pointwise(recurrences));
        do {
            open().forEach(this::tryTotal);
            List.copyOf(all).forEach(this::flagStart);
            open().stream()
                    .sorted(Comparator.comparingInt(each -> -closure(each).size()))
                    .forEach(this::trySelection);
            open().forEach(this::tryRelativeTotal);
        } while (readEarlier(each -> isTotal(each)
                        && (each.step().sort() == Sort.INT || !each.keys().isEmpty()))
                || readEarlier(this::isSolved));
    }

    /**
     * The keys by which a comparison sorts; empty unless it is a lexicographic order.
     *
     * @param isLess whether the domain's element is strictly less than the other one
     */
    public static Optional<List<ElementOrder.Key>> sortKeys(
            FoldDomain domain, FoldDomain.Reparametrised other, Term isLess, Term isGreater) {
        Term both = Terms.and(domain.member(), other.domain().member());
        ElementOrder found = SelectionRecurrence.preference(
                both,
                other,
                SelectionRecurrence.compared(domain, isLess, other.domain()::varies),
                Terms.not(isLess),
                isLess);
        return found != null
                        && found.tie() == Tie.FIRST
                        && LinearArithmeticProver.follows(
                                both, Terms.eq(isGreater, found.precedes(other.values(), Map.of())))
                ? Optional.of(found.keys())
                : Optional.empty();
    }

    public boolean isSolved(Recurrence recurrence) {
        return forms.containsKey(recurrence.symbol());
    }

    /** Whether it only counts, or accumulates a conjunction or disjunction. */
    public boolean isTotal(Recurrence recurrence) {
        return increments.containsKey(recurrence.symbol());
    }

    /** Terms between whose values a counter always lies. */
    public List<Term> bounds(Recurrence counter) {
        Term increment = Objects.requireNonNull(increments.get(counter.symbol()));
        Term zero = Terms.integer(0);
        return List.of(
                form(counter).after(domain.where(Terms.lt(increment, zero))),
                form(counter).after(domain.where(Terms.lt(zero, increment))));
    }

    /** Whether the term depends on earlier iterations. */
    public boolean isOpen(Term term) {
        return !Recurrence.among(all, term).isEmpty();
    }

    /**
     * The term after all elements.
     *
     * @throws Unreadable if the logic cannot state it
     */
    public Term atEnd(Term term) {
        return Recurrence.in(
                Recurrence.state(
                        Recurrence.among(all, term),
                        each -> forward.simplified(form(each).after(domain), !selections.isEmpty())),
                term);
    }

    /**
     * The term before the iteration of the element that the domain's variables stand for.
     *
     * @throws Unreadable if the logic cannot state it
     */
    public Term before(Term term) {
        return Recurrence.in(Recurrence.state(Recurrence.among(all, term), this::before), term);
    }

    /** The term before one particular iteration in an unknown order, with a free choice of what the earlier ones have left. */
    public Term atSomePoint(Term term) {
        if (somePoint.isEmpty() && isOpen(term)) {
            List<FoldDomain> unknowns = new ArrayList<>();
            Map<Recurrence, Term> state = reachable(unknowns);
            Map<Var, Term> chosen = new HashMap<>();
            unknowns.forEach(each -> chosen.putAll(SubtermRewriting.binding(
                    each.variables(),
                    forward.independent(List.of()).first(each, List.<Term>copyOf(each.variables())))));
            state.forEach((each, value) -> somePoint.put(each, Rewriting.substitute(value, chosen)));
        }
        return before(Recurrence.in(somePoint, term));
    }

    private Term before(Recurrence recurrence) {
        Form form = form(recurrence);
        if (constants.contains(recurrence.symbol())) {
            return recurrence.initial();
        }
        if (!domain.isOrdered()) {
            throw new Unreadable(
                    "a loop over a hash table uses a result before it is complete; finish it in a loop of its own");
        }
        FoldDomain.Reparametrised current = domain.another();
        FoldDomain earlier = domain.where(domain.precedes(Map.of(), current.values()));
        Term value = form.after(earlier);
        Optional<IndexInterval> interval = IndexInterval.ascending(current.domain());
        if (interval.isPresent()
                && IndexInterval.of(earlier)
                        .filter(it -> it.size() instanceof Apply size && size.is(Operator.ITE))
                        .isPresent()) {
            // the current index is in the interval, so the number of earlier ones needs no cases
            value = SubtermRewriting.replace(
                    value,
                    earlier.count(),
                    Terms.sub(interval.get().index(), interval.get().from()));
        }
        return Rewriting.substitute(
                value, SubtermRewriting.binding(current.domain().variables(), domain.variables()));
    }

    private Form form(Recurrence recurrence) {
        Form form = forms.get(recurrence.symbol());
        if (form == null) {
            throw new Unreadable("a loop may count, set a flag or select an element, but this one computes something"
                    + " else, such as a sum of messages; add constants only, as in in.count(m -> …)");
        }
        return form;
    }

    /**
     * Includes the state before the current iteration, for some values of new variables. A recurrence is left out if
     * nothing is known of it.
     *
     * @param unknowns receives those variables, with their ranges
     */
    public Map<Recurrence, Term> reachable(List<FoldDomain> unknowns) {
        Map<Function, Term> values = new HashMap<>();
        for (SelectionRecurrence selection :
                selections.values().stream().flatMap(Optional::stream).toList()) {
            // each key of a map has a winner of its own
            if (selection.alone().keySet().stream().allMatch(each -> each.keys().isEmpty())) {
                FoldDomain.Reparametrised winner =
                        domain.where(selection.eligible()).another();
                unknowns.add(winner.domain().with(winner.of(domain.member())).ordered(ElementOrder.UNKNOWN));
                Term isWon = Terms.and(winner.domain().member(), Terms.not(domain.same(Map.of(), winner.values())));
                selection
                        .heldBy(winner)
                        .forEach((each, value) ->
                                values.putIfAbsent(each.symbol(), selection.orInitial(each, isWon, value)));
            }
        }
        return Recurrence.state(
                all, each -> values.computeIfAbsent(each.symbol(), symbol -> reachable(each, unknowns)));
    }

    private Term reachable(Recurrence recurrence, List<FoldDomain> unknowns) {
        if (!domain.isOrdered()
                && recurrence.keys().isEmpty()
                && recurrence.step().sort() == Sort.BOOL) {
            Var flag = Var.fresh("flag", Sort.BOOL);
            unknowns.add(FoldDomain.unordered(List.of(flag), Literal.TRUE));
            return flag;
        }
        Term before = tryBefore(recurrence);
        return isOpen(before) ? atOwnKey(recurrence, before) : before;
    }

    /** If each iteration changes only the entry at its own element, it finds that entry as it was at the start. */
    private Term atOwnKey(Recurrence recurrence, Term otherwise) {
        if (recurrence.keys().size() != 1
                || domain.variables().size() != 1
                || !recurrence
                        .keys()
                        .get(0)
                        .sort()
                        .equals(domain.variables().get(0).sort())) {
            return otherwise;
        }
        Term isOwn = Terms.eq(recurrence.keys().get(0), domain.variables().get(0));
        return LinearArithmeticProver.follows(Terms.not(isOwn), Terms.eq(recurrence.step(), recurrence.current()))
                ? Terms.ite(isOwn, recurrence.initial(), otherwise)
                : otherwise;
    }

    private Term tryBefore(Recurrence recurrence) {
        try {
            return before(recurrence);
        } catch (Unreadable unknown) {
            return recurrence.current();
        }
    }

    private List<Recurrence> open() {
        return all.stream().filter(each -> !isSolved(each)).toList();
    }

    /** The recurrence with all that it depends on. */
    private List<Recurrence> closure(Recurrence recurrence) {
        Set<Recurrence> found = new HashSet<>(Set.of(recurrence));
        for (int known = 0; known < found.size(); ) {
            known = found.size();
            for (Recurrence each : List.copyOf(found)) {
                found.addAll(Recurrence.among(all, each.step()));
                found.addAll(Recurrence.among(all, each.guard()));
            }
        }
        return all.stream().filter(found::contains).toList();
    }

    /** An entry that is missing from a map counts as zero. */
    private void tryTotal(Recurrence recurrence) {
        for (Monoid monoid : Monoid.of(recurrence.step().sort())) {
            for (Term guard : new LinkedHashSet<>(List.of(Literal.TRUE, recurrence.guard()))) {
                List<Recurrence> flags = Recurrence.among(all, guard);
                Map<Recurrence, Term> empty = Recurrence.state(flags, each -> Literal.TRUE);
                empty.put(recurrence, monoid.zero());
                Term increment = Recurrence.in(empty, recurrence.step());
                Term before = Terms.ite(guard, recurrence.current(), monoid.zero());
                Term after = Recurrence.in(Recurrence.state(all, Recurrence::step), before);
                if (!isOpen(increment)
                        && monoid.canTotal(increment)
                        && LinearArithmeticProver.follows(
                                Terms.and(domain.member(), survived),
                                Terms.eq(after, monoid.plus(before, increment)))) {
                    Term initial = Recurrence.in(Recurrence.state(all, Recurrence::initial), before);
                    increments.put(recurrence.symbol(), increment);
                    forms.put(recurrence.symbol(), part -> monoid.plus(initial, monoid.total(part, increment)));
                    return;
                }
            }
        }
    }

    /** Code that only asks whether a counter has started reads a flag instead, which can be part of a selection. */
    private void flagStart(Recurrence counter) {
        Term increment = increments.get(counter.symbol());
        Function symbol = Function.of(counter.symbol().name() + " has started", List.of(), Sort.BOOL, Role.UNSPECIFIED);
        Term zero = Terms.integer(0);
        if (increment == null
                || increment.sort() != Sort.INT
                || !counter.keys().isEmpty()
                || !counter.guard().equals(Literal.TRUE)
                || forms.containsKey(symbol)
                || open().isEmpty()
                || !LinearArithmeticProver.follows(domain.member(), Terms.le(zero, increment))) {
            return;
        }
        Term isAtStart = Terms.eq(counter.current(), counter.initial());
        Term isBeyond = Terms.lt(counter.initial(), counter.current());
        Term flag = Terms.apply(symbol);
        all.replaceAll(each -> isSolved(each)
                ? each
                : each.withStep(Rewriting.rewrite(
                        each.step(),
                        part -> part.equals(isBeyond)
                                ? flag
                                : part.equals(isAtStart) || part.equals(Terms.not(isBeyond))
                                        ? Terms.not(flag)
                                        : part)));
        all.add(new Recurrence(
                symbol, List.of(), Literal.TRUE, Literal.FALSE, Terms.or(flag, Terms.lt(zero, increment))));
        tryTotal(all.get(all.size() - 1));
    }

    private Optional<SelectionRecurrence> selection(List<Recurrence> group) {
        // a selection says nothing of a map at other keys, which the premise may read
        Term premise = group.stream().allMatch(each -> each.keys().isEmpty()) ? survived : Literal.TRUE;
        return selections.computeIfAbsent(
                group, it -> Optional.ofNullable(SelectionRecurrence.of(domain, group, premise)));
    }

    private void trySelection(Recurrence recurrence) {
        if (isSolved(recurrence)) {
            return;
        }
        selection(closure(recurrence)).ifPresent(selection -> {
            FirstElementEncoder picks = picks(selection, recurrence.keys());
            List<Recurrence> group = List.copyOf(selection.alone().keySet());
            Map<FoldDomain, List<Term>> winners = new HashMap<>();
            for (Recurrence each : group) {
                if (each.keys().equals(recurrence.keys())) {
                    forms.putIfAbsent(each.symbol(), part -> {
                        FoldDomain ranked = selection.ranked(part);
                        List<Term> won = winners.computeIfAbsent(
                                ranked,
                                it -> picks.first(
                                        ranked, List.copyOf(selection.alone().values())));
                        return selection.orInitial(each, ranked.exists(), won.get(group.indexOf(each)));
                    });
                }
            }
        });
    }

    /** If nothing is known of the winner, each key of a set, map or array may have another. */
    private FirstElementEncoder picks(SelectionRecurrence selection, List<Var> keys) {
        return switch (selection.preference().tie()) {
            case FIRST -> forward;
            case LAST -> backward;
            case UNKNOWN -> forward.independent(keys);
        };
    }

    private void tryRelativeTotal(Recurrence recurrence) {
        List<Recurrence> others = closure(recurrence).stream()
                .filter(each -> !each.equals(recurrence))
                .toList();
        if (others.isEmpty()
                || !recurrence.isPointwise(all)
                || others.stream().anyMatch(each -> closure(each).contains(recurrence))) {
            return;
        }
        selection(others).ifPresent(selection -> {
            for (Monoid monoid : Monoid.of(recurrence.step().sort())) {
                SelectionDependentRecurrence relative = new SelectionDependentRecurrence(recurrence, monoid, selection);
                if (relative.isInductive(domain)) {
                    forms.put(recurrence.symbol(), part -> {
                        FoldDomain ranked = selection.ranked(part);
                        return Terms.ite(
                                ranked.exists(),
                                picks(selection, recurrence.keys())
                                        .first(ranked, List.of(relative.total(part)))
                                        .get(0),
                                recurrence.initial());
                    });
                    return;
                }
            }
        });
    }

    /** Puts the values of these solved recurrences into the open ones; tells whether that changed any. */
    private boolean readEarlier(Predicate<Recurrence> which) {
        List<Recurrence> old = List.copyOf(all);
        List<Recurrence> known = old.stream().filter(which).toList();
        all.replaceAll(each -> isSolved(each)
                ? each
                : each.withStep(Recurrence.in(
                        Recurrence.state(Recurrence.among(known, each.step()), this::tryBefore), each.step())));
        return IntStream.range(0, all.size())
                .anyMatch(i -> Recurrence.among(known, all.get(i).step()).size()
                        < Recurrence.among(known, old.get(i).step()).size());
    }
}
