package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Recurrences whose state is always the initial one, or the one that a single element, the winner, would leave.
 * Minimum, best by key, and first and last match are such. The conditions checked here are the steps of an induction
 * over the elements.
 *
 * @param eligible whether an element can win; the others change nothing
 * @param alone the state that an eligible element leaves if it is the only one
 * @param preference who wins; its tie refers to the order of the traversal
 */
record SelectionRecurrence(Term eligible, Map<Recurrence, Term> alone, ElementOrder preference) {
    private static final int MOST_KEYS = 12;

    /** Null unless the group, which mentions no other recurrence, is found to be a selection. */
    static @Nullable SelectionRecurrence of(FoldDomain domain, List<Recurrence> group, Term survived) {
        if (!group.stream().allMatch(each -> each.isPointwise(group))) {
            return null;
        }
        Map<Recurrence, Term> initial = Recurrence.state(group, Recurrence::initial);
        Term mayChange =
                Terms.or(group.stream().map(each -> mayChange(each, group)).toList());
        SelectionRecurrence wide = of(
                domain,
                group,
                survived,
                LinearArithmeticProver.follows(domain.member(), mayChange) ? Literal.TRUE : mayChange);
        if (wide != null && wide.preference.tie() != Tie.UNKNOWN) {
            return wide;
        }
        SelectionRecurrence narrow =
                of(domain, group, survived, Terms.and(mayChange, Terms.not(same(initial, next(initial)))));
        return narrow == null ? wide : narrow;
    }

    private static @Nullable SelectionRecurrence of(
            FoldDomain domain, List<Recurrence> group, Term survived, Term eligible) {
        Map<Recurrence, Term> initial = Recurrence.state(group, Recurrence::initial);
        Map<Recurrence, Term> first = next(initial);
        Term facts = domain.facts(first.values());
        Term competes = Terms.and(facts, eligible);
        Map<Recurrence, Term> exact = map(first, term -> LinearArithmeticProver.simplified(competes, term));
        Map<Recurrence, Term> shorter = map(exact, SelectionRecurrence::observable);
        Map<Recurrence, Term> alone = LinearArithmeticProver.follows(competes, same(shorter, exact)) ? shorter : exact;
        FoldDomain.Reparametrised earlier = domain.another();
        Map<Recurrence, Term> held = map(alone, earlier::of);
        Map<Recurrence, Term> second = next(held);
        Term both = Terms.and(facts, earlier.of(competes), differ(domain, earlier), Recurrence.in(held, survived));
        if (!LinearArithmeticProver.follows(
                        Terms.and(facts, Recurrence.in(initial, survived)),
                        Terms.ite(eligible, same(alone, first), same(initial, first)))
                || !LinearArithmeticProver.follows(Terms.and(both, Terms.not(eligible)), same(held, second))) {
            return null;
        }
        Set<Term> candidates = new LinkedHashSet<>();
        Predicate<Term> isOpen = term -> !Recurrence.among(group, term).isEmpty();
        group.forEach(each -> candidates.addAll(compared(domain, each.step(), isOpen)));
        ElementOrder preference =
                preference(Terms.and(both, eligible), earlier, candidates, same(held, second), same(alone, second));
        return preference == null ? null : new SelectionRecurrence(eligible, alone, preference);
    }

    private static Term differ(FoldDomain domain, FoldDomain.Reparametrised other) {
        Term differ = Terms.not(domain.same(Map.of(), other.values()));
        if (!domain.isOfProcesses()) {
            return differ;
        }
        Term position = FoldDomain.position(domain.variables().get(0));
        return Terms.and(differ, Terms.not(Terms.eq(position, other.of(position))));
    }

    /**
     * The keys that decide between an earlier element and this one; null if it may be that neither wins.
     *
     * @param stays that the earlier one wins
     * @param yields that this one wins
     */
    static @Nullable ElementOrder preference(
            Term premise, FoldDomain.Reparametrised earlier, Collection<Term> candidates, Term stays, Term yields) {
        if (!LinearArithmeticProver.follows(premise, Terms.or(stays, yields))) {
            return null;
        }
        List<ElementOrder.Key> open = new ArrayList<>();
        candidates.stream()
                .limit(MOST_KEYS)
                .forEach(term ->
                        open.addAll(List.of(new ElementOrder.Key(term, true), new ElementOrder.Key(term, false))));
        List<ElementOrder.Key> keys = new ArrayList<>();
        while (true) {
            Term tied = Terms.and(
                    premise,
                    Terms.and(keys.stream()
                            .map(key -> key.ties(earlier.values(), Map.of()))
                            .toList()));
            if (LinearArithmeticProver.follows(tied, stays)) {
                return new ElementOrder(keys, Tie.FIRST);
            }
            if (LinearArithmeticProver.follows(tied, yields)) {
                return new ElementOrder(keys, Tie.LAST);
            }
            Optional<ElementOrder.Key> deciding = open.stream()
                    .filter(key -> LinearArithmeticProver.follows(
                                    Terms.and(tied, key.precedes(earlier.values(), Map.of())), stays)
                            && LinearArithmeticProver.follows(
                                    Terms.and(tied, key.precedes(Map.of(), earlier.values())), yields)
                            && !LinearArithmeticProver.follows(tied, key.ties(earlier.values(), Map.of())))
                    .findFirst();
            if (deciding.isEmpty()) {
                return new ElementOrder(keys, Tie.UNKNOWN);
            }
            keys.add(deciding.get());
            open.removeIf(key -> key.term().equals(deciding.get().term()));
        }
    }

    /** Guesses keys: what the term compares of the element with something open, and then the element's conditions. */
    static Set<Term> compared(FoldDomain domain, Term term, Predicate<Term> isOpen) {
        Set<Term> keys = new LinkedHashSet<>();
        Predicate<Term> isOwn = part -> domain.varies(part) && !isOpen.test(part);
        for (Term atom : SubtermRewriting.find(
                term,
                part -> (SubtermRewriting.is(Operator.LT, part) || SubtermRewriting.is(Operator.LE, part))
                        && isOpen.test(part))) {
            List<Term> sides = ((Apply) atom).arguments();
            sides.stream().filter(isOwn).forEach(keys::add);
            if (sides.get(0).sort() == Sort.INT && sides.stream().noneMatch(isOwn)) {
                keys.add(Terms.add(Terms.sub(sides.get(1), sides.get(0)).operands(Operator.ADD).stream()
                        .filter(isOwn)
                        .toArray(Term[]::new)));
            }
        }
        keys.addAll(SubtermRewriting.find(term, part -> SubtermRewriting.isAtom(part) && isOwn.test(part)));
        return keys;
    }

    /** Guesses when the element changes the recurrence in some state. */
    private static Term mayChange(Recurrence recurrence, List<Recurrence> group) {
        Term changes = changes(recurrence.step(), recurrence.current(), new HashMap<>());
        for (Term atom : SubtermRewriting.find(
                        changes,
                        part -> SubtermRewriting.isAtom(part)
                                && !Recurrence.among(group, part).isEmpty())
                .stream()
                .limit(MOST_KEYS)
                .toList()) {
            changes = Terms.or(
                    SubtermRewriting.assuming(changes, atom, true), SubtermRewriting.assuming(changes, atom, false));
        }
        return Recurrence.among(group, changes).isEmpty() ? changes : Literal.TRUE;
    }

    private static Term changes(Term step, Term current, Map<Term, Term> done) {
        Term known = done.get(step);
        if (known == null) {
            if (step instanceof Apply choice && choice.is(Operator.ITE)) {
                known = Terms.ite(
                        choice.argument(0),
                        changes(choice.argument(1), current, done),
                        changes(choice.argument(2), current, done));
            } else {
                known = step.sort() == Sort.BOOL && Rewriting.contains(step, current::equals)
                        ? Terms.not(Terms.eq(step, current))
                        : Literal.of(!step.equals(current));
            }
            done.put(step, known);
        }
        return known;
    }

    /** Guesses an equivalent term without the cases that lie behind null. */
    private static Term observable(Term term) {
        return Rewriting.rewrite(term, part -> {
            int hidden = part instanceof Apply choice && choice.is(Operator.ITE)
                    ? choice.arguments().indexOf(SubtermRewriting.arbitrary(part.sort()))
                    : -1;
            return hidden > 0 ? ((Apply) part).argument(3 - hidden) : part;
        });
    }

    private static Map<Recurrence, Term> next(Map<Recurrence, Term> state) {
        return Recurrence.state(state.keySet(), each -> Recurrence.in(state, each.step()));
    }

    private static Map<Recurrence, Term> map(Map<Recurrence, Term> state, UnaryOperator<Term> change) {
        Map<Recurrence, Term> changed = new LinkedHashMap<>(state);
        changed.replaceAll((each, term) -> change.apply(term));
        return changed;
    }

    /** That no code can tell the states apart. */
    private static Term same(Map<Recurrence, Term> a, Map<Recurrence, Term> b) {
        List<Term> equal = new ArrayList<>();
        a.forEach((each, value) -> equal.add(
                Terms.implies(Recurrence.in(a, each.guard()), Terms.eq(value, Objects.requireNonNull(b.get(each))))));
        return Terms.and(equal);
    }

    Map<Recurrence, Term> initial() {
        return Recurrence.state(alone.keySet(), Recurrence::initial);
    }

    /** The state while that element is the winner. */
    Map<Recurrence, Term> heldBy(FoldDomain.Reparametrised winner) {
        return map(alone, winner::of);
    }

    /** The value of a recurrence that is the given one if there is a winner. */
    Term orInitial(Recurrence recurrence, Term isWon, Term value) {
        boolean startsHidden = Recurrence.in(initial(), recurrence.guard()).equals(Literal.FALSE)
                || (value.sort() != Sort.BOOL && recurrence.initial().equals(SubtermRewriting.arbitrary(value.sort())));
        return startsHidden ? value : Terms.ite(isWon, value, recurrence.initial());
    }

    /** The eligible elements, the winner first. */
    FoldDomain ranked(FoldDomain domain) {
        ElementOrder ties = switch (preference.tie()) {
            case FIRST -> domain.order();
            case LAST -> domain.order().reversed();
            case UNKNOWN -> ElementOrder.UNKNOWN;
        };
        return domain.where(eligible).ordered(ties.sortedBy(preference.keys()));
    }
}
