package dev.earshot.verifier.prove.reduction.systems;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The counts in a formula about two sets, and how they are related if the sets are disjoint. */
@NullMarked
final class SubgroupCounts {
    private static final Var E = Var.fresh("e", Sort.PID);

    private final Term formula;
    private final CanonicalForm canonical = new CanonicalForm();
    private final Set<Term> facts = new LinkedHashSet<>();

    SubgroupCounts(Term formula, ProcessSet a, ProcessSet b) {
        this.formula = canonical.of(formula);
        Rewriting.visit(this.formula, it -> {
            if (it instanceof Bind count
                    && count.is(Binder.COUNT)
                    && count.free().isEmpty()
                    && !QuorumSystem.isFixed(it)) {
                Term subgroup = Terms.and(Rewriting.instantiate(count, List.of(E)).operands(Operator.AND).stream()
                        .filter(QuorumSystem::isFixed)
                        .toList());
                Term size = count(subgroup, Literal.TRUE);
                facts.add(Terms.le(Terms.add(count(subgroup, a.has(E)), count(subgroup, b.has(E))), size));
                for (Term member : List.of(a.has(E), b.has(E))) {
                    facts.add(Terms.eq(Terms.add(count(subgroup, member), count(subgroup, Terms.not(member))), size));
                }
                for (ProcessSet set : List.of(a, b)) {
                    listed(set)
                            .forEach(process -> facts.add(Terms.implies(
                                    Terms.and(Rewriting.substitute(subgroup, E, process), set.has(process)),
                                    Terms.lt(Terms.integer(0), count(subgroup, set.has(E))))));
                }
            }
        });
    }

    /** The processes that the formula names by a position, and of which it asks whether they are in the set. */
    private Set<Term> listed(ProcessSet set) {
        Set<Term> processes = new LinkedHashSet<>();
        Rewriting.visit(formula, it -> {
            if (it instanceof Apply process
                    && process.is(Function.IN_TURN)
                    && process.free().isEmpty()
                    && Rewriting.contains(formula, set.has(process)::equals)) {
                processes.add(process);
            }
        });
        return processes;
    }

    private Term count(Term subgroup, Term member) {
        return canonical.of(Terms.count(E, Terms.and(subgroup, member)));
    }

    /** What is true of the counts if the sets are disjoint. They are still to be proved. */
    Set<Term> facts() {
        return facts;
    }

    /** What follows from the formula and the facts, with some natural number for each count of members. */
    Term byNumbers() {
        Map<Term, Term> numbers = new LinkedHashMap<>();
        Term all = Rewriting.rewrite(
                Terms.and(formula, Terms.and(List.copyOf(facts))),
                it -> it instanceof Bind count
                                && count.is(Binder.COUNT)
                                && count.free().isEmpty()
                                && !QuorumSystem.isFixed(it)
                        ? numbers.computeIfAbsent(
                                it,
                                any -> Terms.apply(Function.of(
                                        "members " + numbers.size(), List.of(), Sort.INT, Role.ENVIRONMENT)))
                        : it);
        Stream<Term> withoutSets = all.operands(Operator.AND).stream()
                .filter(it -> !Rewriting.contains(it, part -> part instanceof Bind && !QuorumSystem.isFixed(part)));
        Stream<Term> areNatural = numbers.values().stream().map(it -> Terms.le(Terms.integer(0), it));
        return Terms.and(Stream.concat(withoutSets, areNatural).toList());
    }
}
