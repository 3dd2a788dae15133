package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the tests that become the literals of a grammar, and their costs. The more likely ones come first. */
final class LiteralMiner {
    /** @param keys by which it is reached in a collection */
    private record Quantity(Term term, boolean isCarried, List<Term> keys) {
        Quantity(Term term, boolean isCarried) {
            this(term, isCarried, List.of());
        }
    }

    private final ClauseGrammar grammar;
    private final StateAccessPaths parts;
    private final PredicateMiner landmarks;
    private final StateSlots slots;
    private final Set<Quantity> quantities = new LinkedHashSet<>();

    LiteralMiner(ClauseGrammar grammar, StateAccessPaths parts) {
        this.grammar = grammar;
        this.parts = parts;
        this.landmarks = grammar.landmarks;
        this.slots = grammar.slots;
    }

    /** Adds them to the grammar. */
    void mine(RoundSystem system) {
        for (Var process : List.of(P, Q)) {
            if (system.speaksOf(Vocabulary.ALIVE)) {
                flag(Terms.apply(Vocabulary.ALIVE, process));
            }
            slots.fields(process).forEach(this::read);
            quantities.add(new Quantity(process, false));
        }
        pairs();
        collections();
        landmarks.quantities.forEach(term -> quantities.add(new Quantity(term, false)));
        landmarks.carried.sentinels().forEach(term -> quantities.add(new Quantity(term, true)));
        // if there are too many, the comparisons of entries at fields and last indices are left out
        comparisons(List.copyOf(quantities), true);
        Set<Optional<String>> seen = new HashSet<>();
        landmarks.tests.stream()
                .filter(test -> seen.add(JavaClaimPrinter.of(test, parts, List.of(P, Q))))
                .forEach(this::flag);
        for (Var process : List.of(P, Q)) {
            allSlots(process)
                    .forEach(slot -> grammar.start(slot)
                            .ifPresent(start -> grammar.atom(true, start, slot.term(), Literal.TRUE, 1.2)));
        }
        records();
        comparisons(List.copyOf(quantities), false);
    }

    /** A pair is cheaper than its first number alone, of which short runs may show the same. */
    private void pairs() {
        List<Slot> all =
                Stream.concat(slots.pairs(P).stream(), slots.pairs(Q).stream()).toList();
        for (int i = 0; i < all.size(); i++) {
            Slot one = all.get(i);
            for (Slot other : all.subList(i + 1, all.size())) {
                if (!landmarks.kinds.areApart(one.term(), other.term())) {
                    int greater = grammar.atom(false, one.isBelow(other), Literal.TRUE, Literal.TRUE, 0.9);
                    grammar.atom(false, other.isBelow(one), Literal.TRUE, Literal.TRUE, 0.9);
                    int equal = grammar.atom(false, one.isSameAs(other), Literal.TRUE, Literal.TRUE, 0.9);
                    order(one.term(), other.term(), greater, equal);
                }
            }
        }
    }

    private Stream<Slot> allSlots(Var process) {
        return Stream.concat(slots.fields(process).stream(), slots.entries(process).stream());
    }

    private void comparisons(List<Quantity> all, boolean arePlain) {
        List<Boolean> isPlain = all.stream().map(this::isPlain).toList();
        for (int i = 0; i < all.size(); i++) {
            Quantity one = all.get(i);
            for (int j = i + 1; j < all.size(); j++) {
                Quantity other = all.get(j);
                if (one.term().sort().equals(other.term().sort())
                        && one.isCarried() == other.isCarried()
                        && (isPlain.get(i) && isPlain.get(j)) == arePlain
                        && areRelated(one, other)) {
                    compare(
                            one,
                            other.term(),
                            one.isCarried()
                                    ? landmarks.carried.isOrdered()
                                    : landmarks.ordered.contains(one.term().sort()));
                }
            }
        }
    }

    /** Whether no key of it is read from the state. */
    private boolean isPlain(Quantity quantity) {
        return parts.of(quantity.term()).isEmpty()
                || ((Apply) quantity.term()).arguments().stream().noneMatch(StateSlots::readsState);
    }

    /** Entries are compared with fields, and with those entries that an algorithm is likely to relate to them. */
    private boolean areRelated(Quantity one, Quantity other) {
        int common = Math.min(one.keys().size(), other.keys().size());
        if (one.keys().subList(0, common).equals(other.keys().subList(0, common))) {
            return true;
        }
        List<Term> keys =
                Stream.concat(one.keys().stream(), other.keys().stream()).toList();
        if (keys.stream()
                .anyMatch(key -> StateSlots.readsState(key) || grammar.spaceOf(key) != LiteralValuation.NO_KEY)) {
            return false;
        }
        Set<Function> read = new HashSet<>(Rewriting.functions(one.term()));
        read.addAll(Rewriting.functions(other.term()));
        return keys.stream().noneMatch(key -> key.free().isEmpty())
                || read.size() == 1
                || read.stream().anyMatch(it -> it.role() == Role.INITIAL);
    }

    private void read(Slot slot) {
        Term term = slot.term();
        if (term.sort() == Sort.BOOL) {
            flag(term);
        } else if (term.sort() instanceof Sort.Enumeration sort) {
            sort.constants().forEach(name -> grammar.atom(false, term, Terms.constant(sort, name), Literal.TRUE, 1));
        }
        if (term.sort() != Sort.BOOL || slot.isCarried()) {
            quantities.add(new Quantity(term, slot.isCarried() && term.sort() == Sort.INT, slot.keys()));
        }
    }

    private void collections() {
        for (KeySpace space : grammar.spaces) {
            for (Term anchor : space.anchors()) {
                List<Term> bounds = anchor.operands(Operator.AND);
                if (bounds.size() == 2) {
                    // that an index is below the length means nothing of a negative one
                    grammar.atom(false, bounds.get(1), Literal.TRUE, bounds.get(0), 1);
                }
            }
        }
        slots.entries(P).forEach(this::read);
        slots.entries(Q).forEach(this::read);
        for (KeySpace space : grammar.spaces) {
            if (space.isOfProcesses()
                    || space.anchors().stream().anyMatch(it -> parts.of(it).isEmpty())) {
                Var index = space.variables.get(0);
                quantities.add(new Quantity(index, false, List.of(index)));
            }
            for (Var process : List.of(P, Q)) {
                slots.owns(space, process).forEach(test -> grammar.atom(false, test, Literal.TRUE, Literal.TRUE, 1));
            }
        }
        subsets();
        grammar.keyedLocks.forEach(lock -> flag(lock.test()));
        slots.entries(P).stream().filter(Slot::isKey).forEach(this::otherKeys);
    }

    private void subsets() {
        Map<Sort, Var> elements = new HashMap<>();
        List<Apply> members = new ArrayList<>();
        for (Var process : List.of(P, Q)) {
            for (StateAccessPaths.Part part : parts.all()) {
                if (part.isSet() && part.function().parameters().size() == 2) {
                    Var element = elements.computeIfAbsent(
                            part.function().parameters().get(1), it -> Var.fresh("e", it));
                    members.add((Apply) Terms.apply(part.function(), process, element));
                }
            }
        }
        for (Apply one : members) {
            members.stream()
                    .filter(other -> other.argument(1).equals(one.argument(1)))
                    .forEach(other -> flag(Terms.forAll((Var) one.argument(1), Terms.implies(one, other))));
        }
    }

    /** A clause has one key, so a literal speaks of the other entries of q. */
    private void otherKeys(Slot key) {
        if (key.isValue()) {
            flag(StateSlots.otherKey(key));
        } else if (key.term().sort() == Sort.INT) {
            Term any = StateSlots.anyKey(key);
            List.of(any, Rewriting.substitute(any, Q, P), StateSlots.largerKey(key))
                    .forEach(this::flag);
            for (Slot value : slots.entries(P)) {
                if (value.isValue()
                        && value.keys().equals(key.keys())
                        && value.part().levels().equals(key.part().levels())) {
                    flag(StateSlots.overruled(key, value));
                    if (value.isKey()) {
                        flag(StateSlots.conflict(key, value));
                    }
                }
            }
        }
    }

    /** That p and q hold equal records. */
    private void records() {
        Map<List<Object>, List<Term>> equalities = new LinkedHashMap<>();
        Set<Function> guards = new HashSet<>();
        parts.all().forEach(part -> guards.addAll(Rewriting.functions(part.guard())));
        for (Slot slot : allSlots(P).toList()) {
            if (slot.part().tense() == Tense.NOW
                    && parts.of(slot.term()).isPresent()
                    && !guards.contains(slot.function())
                    && !slot.term().free().contains(Q)) {
                slot.part()
                        .record()
                        .ifPresent(path -> equalities
                                .computeIfAbsent(
                                        List.of(path, ((Apply) slot.term()).arguments()), any -> new ArrayList<>())
                                .add(slot.isSameAs(slot.ofQ())));
            }
        }
        equalities.values().stream()
                .filter(each -> each.size() > 1)
                .forEach(each -> grammar.atom(false, Terms.and(each), Literal.TRUE, Literal.TRUE, 1.7));
    }

    private void compare(Quantity quantity, Term other, boolean isOrdered) {
        Term one = quantity.term();
        boolean isValue = quantity.isCarried() || one.sort() != Sort.INT;
        // what singles out a phase or a number is seldom the reason why an algorithm is correct
        double cost = other instanceof Literal || one.free().isEmpty() ? 1.2 : 1;
        if (isAtNumberOfProcess(one) && isAtNumberOfProcess(other)) {
            // the same at every index is easier to prove
            cost += 0.6;
        }
        boolean areApart = !isValue && landmarks.kinds.areApart(one, other);
        cost += areApart ? 1 : 0;
        int first = grammar.literals.size();
        int greater = -1;
        if (isOrdered && PredicateMiner.isSmall(other)) {
            greater = grammar.atom(true, one, other, Literal.TRUE, isValue ? cost + 0.3 : cost);
            grammar.atom(true, other, one, Literal.TRUE, isValue ? cost + 0.3 : cost);
        }
        int equal = grammar.atom(false, one, other, Literal.TRUE, cost);
        if (areApart) {
            grammar.acrossKinds.set(first, grammar.literals.size());
        } else if (!isValue) {
            order(one, other, greater, equal);
        }
    }

    /** Lets a count compare lexicographically, first by these numbers. */
    private void order(Term one, Term other, int greater, int equal) {
        if (greater >= 0 && equal >= 0 && one.free().contains(P) && other.free().contains(Q)) {
            grammar.orders.add(new ClauseGrammar.Order(greater, equal));
        }
    }

    private boolean isAtNumberOfProcess(Term term) {
        return !Collections.disjoint(Rewriting.functions(term), landmarks.numberings);
    }

    private void flag(Term test) {
        boolean isOdd = Rewriting.functions(test).contains(Function.NUMBER)
                && parts.of(test).isEmpty();
        grammar.atom(
                false,
                test,
                Literal.TRUE,
                Literal.TRUE,
                isOdd ? 1.6 : test.free().isEmpty() ? 1.2 : 1);
    }
}
