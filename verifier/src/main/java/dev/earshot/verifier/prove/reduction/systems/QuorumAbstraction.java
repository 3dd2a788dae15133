package dev.earshot.verifier.prove.reduction.systems;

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
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces each test of a quorum in a sequent by a name, and keeps of it only the {@linkplain MeetingLaw laws} that are
 * proved of any two sets. The induction then needs no counting.
 *
 * <p>The result is valid only if the sequent is. Give each name the meaning of its definition: then the renamed formulas
 * say what they said, and the further hypotheses are instances of theorems.
 */
@NullMarked
public final class QuorumAbstraction {
    /** The laws of each pair are tried, so a sequent with more systems is left alone. */
    private static final int MOST_SYSTEMS = 24;

    /** A set or its complement, and the systems of which a law may say that it is a quorum. */
    private record Side(ProcessSet set, Map<QuorumSystem, Term> tests) {
        Side renewed() {
            Map<Var, Term> fresh = new HashMap<>();
            set.parameters().forEach(it -> fresh.put(it, it.renewed()));
            Map<QuorumSystem, Term> renamed = new LinkedHashMap<>();
            tests.forEach((system, test) -> renamed.put(system, Rewriting.substitute(test, fresh)));
            return new Side(new ProcessSet(set.element(), Rewriting.substitute(set.condition(), fresh)), renamed);
        }
    }

    private static final Side EVERYONE =
            new Side(new ProcessSet(Var.fresh("e", Sort.PID), Literal.TRUE), Map.of(QuorumSystem.ALL, Literal.TRUE));

    private static final Side NOBODY =
            new Side(EVERYONE.set().complement(), Map.of(QuorumSystem.ANY_SET, Literal.TRUE));

    private final QuorumNames names;
    private final List<Labelled> given;
    private final Predicate<MeetingLaw> holds;

    /** The new values of fields that only their own updates mention. No goal depends on a test in such an update. */
    private final Set<Function> unread;

    private QuorumAbstraction(Sequent sequent, QuorumNames names, Predicate<MeetingLaw> holds) {
        this.names = names;
        this.holds = holds;
        this.unread = unread(sequent);
        Set<Term> seen = new HashSet<>();
        this.given = sequent.hypotheses().stream()
                .flatMap(it -> it.formula().operands(Operator.AND).stream()
                        .filter(part -> !(part instanceof Literal) && QuorumSystem.isFixed(part))
                        .map(part -> new Labelled(it.label(), part)))
                .filter(it -> seen.add(it.formula()))
                .toList();
    }

    /**
     * The sequent with a name and the laws for each whole test, so that a proof costs the same however many parts a system
     * has. Empty if it has no quorum system.
     */
    public static Optional<Sequent> byWholes(Sequent sequent, QuorumNames names, Predicate<MeetingLaw> holds) {
        return new QuorumAbstraction(sequent, names, holds).withLaws(changed(sequent, names::inWholes));
    }

    /** The same for each part of a test. That proves the laws of wholes, and what needs only one site of several. */
    public static Optional<Sequent> byParts(Sequent sequent, QuorumNames names, Predicate<MeetingLaw> holds) {
        return new QuorumAbstraction(sequent, names, holds).withLaws(changed(sequent, names::inParts));
    }

    private static Set<Function> unread(Sequent sequent) {
        Set<Function> mentioned =
                new HashSet<>(Rewriting.functions(sequent.goal().formula()));
        Set<Function> unread = new HashSet<>();
        conjuncts(sequent)
                .flatMap(it -> Rewriting.functions(it).stream())
                .filter(it -> it.role() == Role.STATE_PRIMED)
                .forEach(it -> {
                    if (mentioned.add(it)) {
                        unread.add(it);
                    } else {
                        unread.remove(it);
                    }
                });
        return unread;
    }

    private static Stream<Term> conjuncts(Sequent sequent) {
        return sequent.hypotheses().stream().flatMap(it -> it.formula().operands(Operator.AND).stream());
    }

    /** The functions outside the updates of unread fields, in the order of their first occurrence. */
    private Set<Function> read(Sequent named) {
        return Stream.concat(conjuncts(named), Stream.of(named.goal().formula()))
                .map(Rewriting::functions)
                .filter(it -> Collections.disjoint(it, unread))
                .flatMap(Set::stream)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Sequent changed(Sequent sequent, UnaryOperator<Term> change) {
        UnaryOperator<Labelled> each = it -> new Labelled(it.label(), change.apply(it.formula()));
        return new Sequent(
                sequent.name(), sequent.hypotheses().stream().map(each).toList(), each.apply(sequent.goal()));
    }

    /** Whether there is more than thresholds, and than claims about the state of the processes at certain positions. */
    private static boolean isWorthwhile(Map<ProcessSet, Set<QuorumSystem>> tested) {
        return tested.values().stream().flatMap(Set::stream).distinct().count() <= MOST_SYSTEMS
                && tested.entrySet().stream()
                        .anyMatch(it -> it.getValue().stream()
                                .anyMatch(system ->
                                        system.readsPositions() && (!system.isFirstOrder() || isChosen(it.getKey()))));
    }

    private static boolean isChosen(ProcessSet set) {
        return Rewriting.functions(set.condition()).stream()
                .anyMatch(it -> it.role() == Role.HEARD || it.role() == Role.ENVIRONMENT);
    }

    private Optional<Sequent> withLaws(Sequent named) {
        Map<ProcessSet, Set<QuorumSystem>> tested = names.tested(read(named));
        if (!isWorthwhile(tested)) {
            return Optional.empty();
        }
        List<Side> sides = new ArrayList<>(List.of(EVERYONE));
        tested.forEach((set, systems) -> sides.addAll(sides(set, systems)));
        List<Term> laws = new ArrayList<>();
        // a test that no set passes meets all others, which need not be proved of each
        for (Side side : sides.subList(1, sides.size())) {
            laws.add(instance(NOBODY, side.renewed()));
            side.tests().keySet().removeIf(it -> holds.test(law(QuorumSystem.ANY_SET, it)));
        }
        for (int i = 0; i < sides.size(); i++) {
            for (Side other : sides.subList(Math.max(i, 1), sides.size())) {
                laws.add(instance(sides.get(i).renewed(), other.renewed()));
            }
        }
        List<Labelled> hypotheses = new ArrayList<>(named.hypotheses());
        laws.stream()
                .filter(it -> !it.equals(Literal.TRUE))
                .forEach(it -> hypotheses.add(new Labelled(MeetingLaw.NAME, it)));
        return Optional.of(new Sequent(named.name(), hypotheses, named.goal()));
    }

    /** The set with its systems, and its complement with their duals. */
    private List<Side> sides(ProcessSet set, Set<QuorumSystem> systems) {
        Map<QuorumSystem, Term> ofSet = new LinkedHashMap<>();
        Map<QuorumSystem, Term> ofComplement = new LinkedHashMap<>();
        for (QuorumSystem system : systems) {
            Term test = names.ofStandard(system, set);
            ofSet.put(system, test);
            names.dual(system).ifPresent(dual -> ofComplement.put(dual, Terms.not(test)));
        }
        return List.of(new Side(set, ofSet), new Side(set.complement(), ofComplement));
    }

    private MeetingLaw law(QuorumSystem one, QuorumSystem other) {
        boolean isInOrder = one.test().hashCode() <= other.test().hashCode();
        return isInOrder ? new MeetingLaw(given, one, other) : new MeetingLaw(given, other, one);
    }

    /** All laws for two sets in one formula, so that they share the common member. */
    private Term instance(Side a, Side b) {
        List<Term> cases = new ArrayList<>();
        a.tests()
                .forEach((one, ofA) -> b.tests().forEach((other, ofB) -> {
                    if (holds.test(law(one, other))) {
                        cases.add(Terms.and(ofA, ofB));
                    }
                }));
        return Terms.forAll(
                Stream.concat(a.set().parameters().stream(), b.set().parameters().stream())
                        .toList(),
                Terms.implies(Terms.or(cases), MeetingLaw.meet(a.set(), b.set())));
    }
}
