package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.FieldsUnaffectedByInitOverflow;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Lets {@code init} overflow for inputs that {@code given} excludes. This is trusted, unlike the rest of the package.
 *
 * <p>{@code given} is tested on the state that {@code init} really leaves, where a sum may have wrapped around into the
 * allowed range. So only those conjuncts count that read no field which an overflow could change.
 */
final class InputPreconditions {
    private InputPreconditions() {}

    /** The system in which {@code init} must stay within its types only for the inputs that are given. */
    static RoundSystem assumed(Protocol<?> protocol, RoundSystem system) {
        InitialState initial = system.initial();
        List<Function> inputs = initial.input().map(Layout::functions).orElse(List.of());
        if (protocol.spec().given().isEmpty()
                || initial.defined().stream().noneMatch(each -> isRelaxed(each, inputs))) {
            return system;
        }
        Set<Function> exact = FieldsUnaffectedByInitOverflow.of(protocol).stream()
                .map(Tense.INITIAL::of)
                .collect(Collectors.toSet());
        Term given = Terms.and(reliable(system, exact).stream()
                .map(conjunct -> overInputs(system, conjunct))
                .toList());
        List<Definedness> defined = initial.defined().stream()
                .map(each -> isRelaxed(each, inputs) ? each.with(Terms.implies(given, each.condition())) : each)
                .toList();
        return new RoundSystem(
                system.name(),
                system.variables(),
                system.parameters(),
                system.constraints(),
                new InitialState(
                        initial.process(),
                        initial.input(),
                        initial.coins(),
                        initial.values(),
                        initial.updates(),
                        defined),
                system.rounds(),
                system.presence(),
                system.assumptions(),
                system.enforced(),
                system.claims(),
                system.terminations(),
                system.sequencing(),
                system.counters());
    }

    /**
     * The conjuncts that the code evaluates as the logic does, also after an overflow. Conditions are evaluated in order
     * until one is false, so each counts only where those up to it are sure not to fail. Their obligations show
     * that as long as all earlier conditions are exact.
     */
    private static List<Term> reliable(RoundSystem system, Set<Function> exact) {
        List<Term> reliable = new ArrayList<>();
        Predicate<Term> isExact = term -> exact.containsAll(fields(term));
        boolean followsExact = true;
        List<Term> safe = new ArrayList<>();
        for (GuidedClaim constraint : system.constraints()) {
            GuidedClaim.At at = constraint.at().get(0);
            List<Term> defined = at.defined().stream().map(Definedness::closed).toList();
            if (!defined.stream().allMatch(isExact)) {
                break;
            }
            if (!followsExact) {
                safe.addAll(defined);
            }
            if (at.defined().stream().noneMatch(Definedness::isInRange)) {
                conjuncts(at.formula(), new TermMemo<>()).stream()
                        .filter(conjunct -> !fields(conjunct).isEmpty() && isExact.test(conjunct))
                        .forEach(conjunct -> reliable.add(Terms.implies(Terms.and(List.copyOf(safe)), conjunct)));
            }
            followsExact &= isExact.test(at.formula());
        }
        return reliable;
    }

    /** A formula about the initial state, as one about the inputs. */
    static Term overInputs(RoundSystem system, Term formula) {
        return DataDependencies.updated(formula, system.initial().updates(), Tense.INITIAL);
    }

    /** The constructor has no input. Its results are taken for exact, so it must never overflow. */
    private static boolean isRelaxed(Definedness each, List<Function> inputs) {
        return each.isInRange() && !Collections.disjoint(Rewriting.functions(each.condition()), inputs);
    }

    private static List<Function> fields(Term formula) {
        return Rewriting.functions(formula).stream()
                .filter(function -> function.role() == Role.INITIAL)
                .toList();
    }

    private static List<Term> conjuncts(Term formula, TermMemo<List<Term>> known) {
        return known.of(formula, any -> {
            if (formula instanceof Bind all && all.is(Binder.FOR_ALL)) {
                return conjuncts(all.body(), known).stream()
                        .map(part -> Terms.forAll(all.variables(), part))
                        .toList();
            }
            return formula instanceof Apply all && all.is(Operator.AND)
                    ? all.arguments().stream()
                            .flatMap(part -> conjuncts(part, known).stream())
                            .distinct()
                            .toList()
                    : List.of(formula);
        });
    }
}
