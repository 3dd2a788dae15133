package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.BinderNames;
import dev.earshot.verifier.prove.reduction.schemes.ExistentialForm;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The premises of one refutation, with what is known of their symbols before the search begins. */
final class Problem {

    final BinderNames names;
    final Schemes schemes;
    final Definitions definitions;
    final ArgumentRoles roles;
    final LoopCounters counters;
    final LoopFormulas loops = new LoopFormulas();

    /** Whether the state has a collection whose keys are no processes. */
    final boolean hasKeys;

    /** With their binders; the negated goal is the last. */
    final List<Labelled> premises;

    /** The premises, and what is always true. */
    final List<Instance> given = new ArrayList<>();

    /** The formulas of those that a model must justify, which leaves out the definitions. The goal is the first. */
    final List<Term> roots = new ArrayList<>();

    /** Further roots, which speak of the initial state although the goal does not. Their witnesses seldom help. */
    final List<Term> remote = new ArrayList<>();

    /** The names in the goal and in definitions. */
    private final Set<Function> central = new HashSet<>();

    private final Map<Function, Boolean> counting = new HashMap<>();
    private final Map<Function, Boolean> fixed = new HashMap<>();
    private final Set<Function> constrained = new HashSet<>();
    private final Map<Term, Integer> intricacies = new HashMap<>();
    private final Set<Function> ofGoal = new HashSet<>();
    private @Nullable ValueKinds kinds;

    Problem(Sequent plain) {
        names = new BinderNames(plain.functions());
        schemes = new Schemes(names);
        premises = ExistentialForm.premises(plain);
        premises.forEach(premise -> given.add(new Instance(schemes.premise(premise), List.of())));
        List<Term> formulas = premises.stream().map(Labelled::formula).toList();
        definitions = new Definitions(formulas.subList(0, formulas.size() - 1), names);
        roles = new ArgumentRoles(plain.functions(), names, definitions);
        counters = new LoopCounters(names);
        hasKeys = plain.functions().stream()
                .filter(ValueKinds::isOfState)
                .flatMap(it -> it.parameters().stream())
                .anyMatch(it -> it != Sort.PID && it != Sort.BOOL);
        for (int i = 0; i < formulas.size(); i++) {
            Term named = given.get(i).formula();
            if (i == formulas.size() - 1) {
                roots.add(0, named);
                collect(named, ofGoal, any -> false);

                collect(named, central, any -> true);
            } else if (definitions.isDefining(formulas.get(i))) {
                collect(named, central, any -> true);
            } else if (Rewriting.speaksOfStart(formulas.get(i))
                    && !Rewriting.speaksOfStart(plain.goal().formula())) {
                remote.add(named);
            } else if (hasKeys && boundsDefinedField(formulas.get(i))) {
                remote.add(named);
            } else {
                roots.add(named);
                collect(named, constrained, it -> roles.reception(it.name()) == null);
            }
        }
        for (Function function : List.copyOf(constrained)) {
            if (function.role() == Role.HEARD) {
                definitions.of(function).forEach(it -> collect(it.denied(), constrained, any -> false));
            }
        }

        given.add(new Instance(schemes.somebody(), List.of()));
        for (Term end : prefixes(formulas)) {
            Instance size = new Instance(schemes.prefix(end), List.of());
            given.add(size);
            roots.add(size.formula());
        }
    }

    /** Whether the premise only compares a field that an equation defines with a constant. */
    private boolean boundsDefinedField(Term premise) {
        return Terms.not(premise) instanceof Bind denied
                && denied.body() instanceof Apply test
                && (test.is(Operator.LT) || test.is(Operator.LE))
                && test.arguments().stream().anyMatch(side -> side.free().isEmpty())
                && test.arguments().stream()
                        .anyMatch(side -> side instanceof Apply field && definitions.hasEquation(field.symbol()));
    }

    ValueKinds kinds() {
        if (kinds == null) {
            kinds = new ValueKinds(given.stream().map(Instance::formula).toList(), names);
        }
        return kinds;
    }

    /** Whether at least two of the sides are quorums, and not complements or fixed groups such as the honest processes. */
    boolean isClosing(List<Schemes.Side> sides) {
        return sides.stream()
                        .filter(side -> side.isInside() && !isFixed(side.count()))
                        .count()
                > 1;
    }

    /** A measure of how much the body says. */
    int conditions(NamedBinder named) {
        return named.body().operands(Operator.AND).size() + intricacy(named.body());
    }

    /** Whether the count depends neither on the state nor on a mailbox, as that of the liars does not. */
    boolean isFixed(NamedBinder count) {
        return fixed.computeIfAbsent(count.name(), any -> hasNoState(count));
    }

    private boolean hasNoState(NamedBinder count) {
        Set<Function> functions = new HashSet<>();
        collect(count.body(), functions, any -> true);
        return roles.reception(count.name()) == null
                && functions.stream().noneMatch(it -> it.role() == Role.STATE || it.role() == Role.STATE_PRIMED);
    }

    /** Whether the goal has the name outside counts. */
    boolean isOfGoal(Function name) {
        return ofGoal.contains(name);
    }

    /** Whether the goal or a definition has the name, and not only other hypotheses. */
    boolean isCentral(Function name) {
        return central.contains(name);
    }

    /** Whether a count is directly in the body. */
    boolean hasCount(NamedBinder named) {
        return counting.computeIfAbsent(
                named.name(),
                any -> Rewriting.functions(named.body()).stream()
                        .map(names::of)
                        .anyMatch(it -> it != null && it.isCount()));
    }

    /** Whether a hypothesis that is no definition speaks of the function outside the counts of mailboxes. */
    boolean isConstrained(Object function) {
        return constrained.contains(function);
    }

    /** Whether a model may give the function any value at arguments that no instance mentions. */
    boolean isFree(Function function) {
        return switch (function.role()) {
            case STATE, STATE_PRIMED, INITIAL, HEARD, ENVIRONMENT -> !definitions.hasEquation(function);
            default -> false;
        };
    }

    /** A measure of how much it takes to justify the value of a term: 0 if it has neither names nor defined functions. */
    int intricacy(Term term) {
        if (!(term instanceof Apply apply)) {
            return 0;
        }
        Integer known = intricacies.get(term);
        if (known == null) {
            int sum = names.of(apply.symbol()) != null
                    ? 3
                    : definitions.of(apply.symbol()).isEmpty() ? 0 : 2;
            for (Term argument : apply.arguments()) {
                sum = Math.min(sum + intricacy(argument), Short.MAX_VALUE);
            }
            known = sum;
            intricacies.put(term, known);
        }
        return known;
    }

    private void collect(Term term, Set<Function> into, Predicate<NamedBinder> entersCount) {
        for (Function function : Rewriting.functions(term)) {
            NamedBinder named = names.of(function);
            if (into.add(function) && named != null && (!named.isCount() || entersCount.test(named))) {
                collect(named.body(), into, entersCount);
            }
        }
    }

    /** Each k for which a formula tests whether a position is below k, as for the liars or for a subgroup. */
    private Set<Term> prefixes(List<Term> formulas) {
        Set<Term> heard = new HashSet<>();
        Rewriting.visit(Terms.and(formulas), part -> {
            if (part instanceof Apply use
                    && use.symbol() instanceof Function function
                    && (function.role() == Role.HEARD || ValueKinds.isOfState(function))) {
                heard.addAll(use.arguments());
            }
        });
        Set<Term> ends = new LinkedHashSet<>();
        Rewriting.visit(Terms.and(formulas), part -> {
            if (part instanceof Apply test && test.free().size() == 1) {
                Var process = test.free().iterator().next();
                if (process.sort() == Sort.PID && (!counters.exist() || heard.contains(process))) {
                    end(test, Terms.apply(Function.POSITION, process)).ifPresent(ends::add);
                }
            }
        });
        return ends;
    }

    private static Optional<Term> end(Term test, Term position) {
        if (!(test instanceof Apply order && (order.is(Operator.LE) || order.is(Operator.LT)))
                || order.arguments().stream()
                        .noneMatch(side -> side.operands(Operator.ADD).contains(position))) {
            return Optional.empty();
        }
        Term slack = Terms.sub(
                Terms.sub(order.argument(1), order.argument(0)), Terms.integer(order.is(Operator.LT) ? 1 : 0));
        return Stream.of(Terms.add(slack, position, Terms.integer(1)), Terms.sub(position, slack))
                .filter(it -> it.free().isEmpty())
                .findFirst();
    }
}
