package dev.earshot.verifier.prove.reduction.systems;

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
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.quorums.QuorumTests;
import dev.earshot.verifier.logic.quorums.WholeTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each test of a quorum a predicate of its own. A test is replaced only if substituting the definitions of the
 * predicates back gives the test again. So the recogniser is not trusted.
 *
 * <p>Many sequents have the same hypotheses, so one instance serves them all, from any thread. A name is made of its
 * definition, and so does not depend on who asks first.
 */
@NullMarked
public final class QuorumNames {
    private record Place(int index, Sort sort) {}

    private record Definition(QuorumSystem system, ProcessSet set) {}

    private static final Var ELEMENT = Var.fresh("member", Sort.PID);

    private final CanonicalForm canonical = new CanonicalForm();
    private final Map<Place, Var> parameters = new HashMap<>();
    private final Map<Function, Definition> definitions = new HashMap<>();
    private final Map<QuorumSystem, Optional<QuorumSystem>> duals = new HashMap<>();
    private final TermMemo<Term> withWholes = new TermMemo<>();
    private final UnaryOperator<Term> naming;

    /** Names of which none has been given. */
    public QuorumNames() {
        this(QuorumTests::new);
    }

    /** @param recogniser makes the recogniser from the function that gives the names */
    QuorumNames(java.util.function.Function<BiFunction<QuorumSystem, ProcessSet, Term>, QuorumTests> recogniser) {
        QuorumTests tests = recogniser.apply(this::name);
        this.naming = Rewriting.rewriter(term -> {
            Term named = tests.replacedIfPart(term);
            return SameFormula.holds(substitutedBack(named, term), term) ? named : term;
        });
    }

    /** The formula with names for its parts. */
    synchronized Term inParts(Term formula) {
        return naming.apply(formula);
    }

    /** The formula with names for its wholes. */
    synchronized Term inWholes(Term formula) {
        return withWholes.of(formula, this::namedWholes);
    }

    /** The dual of a system, if that is seen to say of the complement that a set is no quorum. */
    synchronized Optional<QuorumSystem> dual(QuorumSystem system) {
        ProcessSet any = new ProcessSet(ELEMENT, Terms.apply(QuorumSystem.MEMBER, ELEMENT));
        return duals.computeIfAbsent(
                system,
                it -> Optional.of(it.dual())
                        .filter(dual -> SameFormula.holds(dual.holds(any.complement()), Terms.not(it.holds(any)))));
    }

    private Term namedWholes(Term formula) {
        return WholeTests.replaced(
                Rewriting.rewrite(formula, QuorumNames::inContext), (whole, system, set, isQuorum) -> {
                    Term named = isQuorum ? name(system, set) : Terms.not(name(system, set));
                    return Optional.of(named).filter(it -> SameFormula.holds(substitutedBack(it, whole), whole));
                });
    }

    /** Beside "p is the coordinator", the reader drops that condition at some members of a set. This drops it at all. */
    private static Term inContext(Term term) {
        if (!(term instanceof Apply context && (context.is(Operator.AND) || context.is(Operator.ITE)))) {
            return term;
        }
        boolean isChoice = context.is(Operator.ITE);
        List<Term> known = (isChoice ? context.argument(0) : context)
                .operands(Operator.AND).stream()
                        .filter(it -> it instanceof Apply test
                                && test.is(Operator.EQ)
                                && test.argument(0).sort() == Sort.PID)
                        .toList();
        List<Term> operands = new ArrayList<>(context.arguments());
        for (int i = 0; i < operands.size() && !known.isEmpty(); i++) {
            if (isChoice ? i == 1 : !known.contains(operands.get(i))) {
                operands.set(i, Rewriting.rewrite(operands.get(i), it -> isAmong(it, known) ? Literal.TRUE : it));
            }
        }
        return Terms.rebuild(context.symbol(), operands);
    }

    private static boolean isAmong(Term term, List<Term> equations) {
        return term instanceof Apply test
                && test.is(Operator.EQ)
                && (equations.contains(test) || equations.contains(Terms.eq(test.argument(1), test.argument(0))));
    }

    /** Each {@linkplain #standard standard} set that these names test, with the systems by which they do. */
    synchronized Map<ProcessSet, Set<QuorumSystem>> tested(Set<Function> used) {
        Map<ProcessSet, Set<QuorumSystem>> tested = new LinkedHashMap<>();
        used.stream()
                .map(definitions::get)
                .filter(Objects::nonNull)
                .forEach(it -> tested.computeIfAbsent(it.set(), any -> new LinkedHashSet<>())
                        .add(it.system()));
        return tested;
    }

    /** The set with variables that are the same for all sets. */
    private ProcessSet standard(ProcessSet set) {
        Map<Var, Term> standard = new HashMap<>(Map.of(set.element(), ELEMENT));
        set.parameters().forEach(it -> standard.put(it, parameter(standard.size() - 1, it.sort())));
        return new ProcessSet(ELEMENT, canonical.of(Rewriting.substitute(set.condition(), standard)));
    }

    /** That a standard set is a quorum, by its name. */
    synchronized Term ofStandard(QuorumSystem system, ProcessSet set) {
        List<Var> arguments = parameters.entrySet().stream()
                .filter(it -> set.condition().free().contains(it.getValue()))
                .sorted(Comparator.comparingInt(it -> it.getKey().index()))
                .map(Map.Entry::getValue)
                .toList();
        return applied(new Definition(system, set), arguments);
    }

    private Term name(QuorumSystem system, ProcessSet set) {
        return applied(new Definition(system, standard(set)), set.parameters());
    }

    private Term applied(Definition definition, List<Var> arguments) {
        int number = Objects.hash(definition.system().test(), definition.set().condition());
        while (true) {
            Function name = Function.of(
                    "quorum " + Integer.toHexString(number++),
                    arguments.stream().map(Var::sort).toList(),
                    Sort.BOOL,
                    Role.ENVIRONMENT);
            if (definitions.computeIfAbsent(name, any -> definition).equals(definition)) {
                return Terms.apply(name, List.<Term>copyOf(arguments));
            }
        }
    }

    private Var parameter(int index, Sort sort) {
        return parameters.computeIfAbsent(new Place(index, sort), any -> Var.fresh("of" + index, sort));
    }

    /** The formula with the definitions in place of the names that the original lacks. */
    private Term substitutedBack(Term named, Term original) {
        if (named.equals(original)) {
            return named;
        }
        return defined(named, Rewriting.functions(original));
    }

    /** The formula with the definitions in place of all names but these. */
    synchronized Term defined(Term formula, Set<Function> kept) {
        return Rewriting.replace(formula, (function, arguments) -> {
            Definition definition = definitions.get(function);
            if (definition == null || kept.contains(function)) {
                return Terms.apply(function, arguments);
            }
            Map<Var, Term> values = new HashMap<>();
            arguments.forEach(it -> values.put(parameter(values.size(), it.sort()), it));
            return Rewriting.substitute(definition.system().holds(definition.set()), values);
        });
    }
}
