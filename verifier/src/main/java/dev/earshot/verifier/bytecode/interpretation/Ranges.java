package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ensures that integers stay within their Java types, so that the mathematical integers of a proof are those of the
 * code. Cases that follow from the ranges of the operands are settled here. The rest become obligations: if the
 * operands are within their type, so is the result.
 */
public final class Ranges {
    private static final IntegerRange LONG = IntegerRange.of(Long.MIN_VALUE, Long.MAX_VALUE);
    /** The range to prove for a long that may overflow. It is narrower than long, so that the solver's numbers fit. */
    private static final IntegerRange HALF_LONG = IntegerRange.of(Long.MIN_VALUE / 2, -(Long.MIN_VALUE / 2));

    private static final IntegerRange PROCESSES = IntegerRange.of(1, Limits.PROCESSES);
    private static final IntegerRange PARAMETER = IntegerRange.of(-Limits.PARAMETER, Limits.PARAMETER);
    private static final IntegerRange COUNT = IntegerRange.of(0, Limits.PROCESSES);
    private static final int LONGEST_TEXT = 80;

    private final Map<Object, IntegerRange> known = new LinkedHashMap<>();
    private final IntegerRange phases;
    private final List<Function> parameters;
    private final Set<Function> unknowns = new HashSet<>();
    private boolean isHiding;

    Ranges(int roundsPerPhase, List<Function> parameters) {
        this.phases = IntegerRange.of(0, Limits.ROUNDS / roundsPerPhase);
        this.parameters = List.copyOf(parameters);
    }

    /** Records the types of the integers in a layout, at every moment. */
    public void tell(Layout layout) {
        if (layout instanceof Layout.Plain plain && plain.function().result() == Sort.INT) {
            for (Tense moment : Tense.values()) {
                known.put(moment.of(plain.function()), IntegerRange.ofType(plain.type()));
            }
            known.put(plain.function(), IntegerRange.ofType(plain.type()));
        } else if (layout instanceof Layout.Maybe maybe) {
            tell(maybe.content());
        } else if (layout instanceof Layout.Keyed keyed) {
            keyed.content().ifPresent(this::tell);
        } else if (layout instanceof Layout.Table table) {
            tell(table.content());
        } else if (layout instanceof Layout.Product product) {
            product.components().forEach(this::tell);
        } else if (layout instanceof Layout.Choice choice) {
            choice.cases().forEach(each -> tell(each.layout()));
        }
    }

    /** Records the type of what a function gives. Calls on several branches may share it, so the widest type counts. */
    public void tell(Function function, Class<?> type) {
        if (function.result() == Sort.INT) {
            known.merge(function, IntegerRange.ofType(type), (one, other) -> one.contains(other) ? one : other);
        }
    }

    /** Records that a function lies between the values of two terms. */
    public void tellBetween(Function function, List<Term> bounds) {
        known.put(
                function,
                IntegerRange.of(Terms.ite(Var.fresh("low", Sort.BOOL), bounds.get(0), bounds.get(1)), this::leaf));
    }

    /** Records a variable that counts processes. */
    public void tellCount(Var variable) {
        known.put(variable, COUNT);
    }

    private IntegerRange leaf(Term term) {
        if (term instanceof Bind bind) {
            return bind.binder() == Binder.COUNT ? COUNT : IntegerRange.ALL;
        }
        Symbol symbol = term instanceof Apply apply ? apply.symbol() : null;
        if (symbol == Function.N) {
            return PROCESSES;
        }
        if (symbol == Function.POSITION) {
            return COUNT;
        }
        if (symbol == Vocabulary.PHASE) {
            return phases;
        }
        IntegerRange found = known.get(symbol == null ? term : symbol);
        if (found == null && symbol instanceof Function function && function.role() == Role.PARAMETER) {
            return PARAMETER;
        }
        return found == null ? IntegerRange.ALL : found;
    }

    /**
     * The result of an integer operation, with an obligation that it fits its type unless that is evident.
     *
     * @param type int or long
     */
    public static Term kept(Machine machine, Path path, Site site, Class<?> type, Term result, Term... operands) {
        Ranges ranges = machine.model.ranges();
        if (IntegerRange.ofType(type).contains(IntegerRange.of(result, ranges::leaf))) {
            return result;
        }
        if (ranges.isHiding && !machine.target.inConstructor) {
            return ranges.hidden(result);
        }
        ranges.keep(machine, path, site, type, result, List.of(operands));
        return result;
    }

    /** From now on, an operation that may overflow gives an unknown number, and no obligation. */
    public void hideOverflows() {
        isHiding = true;
    }

    /** The functions that stand for those numbers. */
    public Set<Function> unknowns() {
        return Set.copyOf(unknowns);
    }

    private Term hidden(Term result) {
        List<Term> arguments = List.copyOf(result.free());
        Function unknown = Function.of(
                "overflow#" + unknowns.size(),
                arguments.stream().map(Term::sort).toList(),
                Sort.INT,
                Role.UNSPECIFIED);
        unknowns.add(unknown);
        return Terms.apply(unknown, arguments);
    }

    private void keep(Machine machine, Path path, Site site, Class<?> type, Term result, List<Term> operands) {
        IntegerRange range = IntegerRange.ofType(type);
        Set<Term> leaves = new LinkedHashSet<>();
        Set<Term> seen = new HashSet<>();
        leaves(result, leaves, seen);
        operands.forEach(operand -> leaves(operand, leaves, seen));
        leaves.addAll(surroundings(machine.target, path));
        Set<Term> given = new LinkedHashSet<>();
        operands.forEach(operand -> assume(operand, range, given));
        for (Term leaf : leaves) {
            Set<Term> bounds = new LinkedHashSet<>();
            assume(leaf, leaf(leaf), bounds);
            Map<Term, Term> done = new HashMap<>();
            Term used = isAlwaysInRange(leaf, machine.target)
                    ? Literal.TRUE
                    : Terms.or(Stream.concat(Stream.of(result), operands.stream())
                            .map(term -> uses(term, leaf, done))
                            .toList());
            bounds.forEach(bound -> given.add(Terms.implies(used, bound)));
        }
        IntegerRange shown = type == long.class ? HALF_LONG : range;
        Term stays = Terms.and(Terms.le(literal(shown.low()), result), Terms.le(result, literal(shown.high())));
        Term holds = Terms.implies(Terms.and(List.copyOf(given)), stays);
        String what = text(result) + " stays within " + type;
        machine.counters.noteOperation(site, what, result, operands);
        machine.target.require(Definedness.Kind.IN_RANGE, holds, what, path, site, false);
    }

    /**
     * Whether the leaf fits its type even where the code does not use it. A leaf that a formula defines need not. The
     * content of an empty option after the round, or the least message on a branch that is not taken, may be a sum that
     * the code never computes.
     */
    private static boolean isAlwaysInRange(Term leaf, Target target) {
        if (!(leaf instanceof Apply apply && apply.symbol() instanceof Function function)) {
            return true;
        }
        Role role = function.role();
        return role == Role.STATE
                || role == Role.PARAMETER
                || role == Role.RING
                || role == Role.ENVIRONMENT && target.kind == Target.Kind.INIT;
    }

    /** Where the leaf goes into the value of the term. */
    private static Term uses(Term term, Term leaf, Map<Term, Term> done) {
        if (term == leaf || !(term instanceof Apply apply) || apply.symbol() instanceof Function) {
            return Literal.of(term == leaf);
        }
        Term known = done.get(term);
        if (known == null) {
            known = apply.is(Operator.ITE)
                    ? Terms.ite(
                            apply.argument(0), uses(apply.argument(1), leaf, done), uses(apply.argument(2), leaf, done))
                    : Terms.or(apply.arguments().stream()
                            .map(part -> uses(part, leaf, done))
                            .toList());
            done.put(term, known);
        }
        return known;
    }

    /**
     * What conditions and invariants may compare with: n, the phase, parameters, and the fields of those in question.
     */
    private List<Term> surroundings(Target target, Path path) {
        List<Term> terms = new ArrayList<>(List.of(Terms.n(), Vocabulary.phase()));
        parameters.forEach(parameter -> terms.add(Terms.apply(parameter)));
        List<Term> processes = new ArrayList<>();
        // the obligations of a constructor go into claims too, where there is no input
        target.process.filter(process -> !target.inConstructor).ifPresent(processes::add);
        path.elements().stream().filter(element -> element.sort() == Sort.PID).forEach(processes::add);
        Role role = target.kind == Target.Kind.INIT ? Role.ENVIRONMENT : Role.STATE;
        for (Object symbol : known.keySet()) {
            if (symbol instanceof Function function
                    && function.parameters().equals(List.of(Sort.PID))
                    && function.role() == role) {
                processes.forEach(process -> terms.add(Terms.apply(function, process)));
            }
        }
        return terms;
    }

    private static String text(Term result) {
        String text = result.toString();
        return text.length() > LONGEST_TEXT ? "the result" : text;
    }

    /** Adds that the term is in the range, as far as its ends are numbers with which the logic can calculate. */
    private static void assume(Term term, IntegerRange range, Set<Term> given) {
        if (term instanceof Literal || range.equals(LONG)) {
            return;
        }
        if (range.low() != null) {
            given.add(Terms.le(literal(range.low()), term));
        }
        if (range.high() != null) {
            given.add(Terms.le(term, literal(range.high())));
        }
    }

    private static Term literal(BigInteger value) {
        return Terms.integer(value.longValueExact());
    }

    /** The leaves of sums, products and choices, except those that use a variable bound inside. */
    private static void leaves(Term term, Set<Term> leaves, Set<Term> seen) {
        if (term.sort() != Sort.INT || term instanceof Literal || !seen.add(term)) {
            return;
        }
        boolean operation = term instanceof Apply apply && !(apply.symbol() instanceof Function);
        if (operation) {
            ((Apply) term).arguments().forEach(part -> leaves(part, leaves, seen));
        } else {
            leaves.add(term);
        }
    }

    /** The values that a term can have, by the types of its parts and the limits of the engines. */
    public static IntegerRange of(Machine machine, Term term) {
        return IntegerRange.of(term, machine.model.ranges()::leaf);
    }

    /** The remainder of a division by n, which has the sign of the dividend. */
    static Term remainder(Machine machine, Term number) {
        return IntegerRange.of(0, Long.MAX_VALUE).contains(of(machine, number))
                ? modulo(number)
                : Terms.ite(
                        Terms.le(Terms.integer(0), number),
                        modulo(number),
                        Terms.mul(-1, modulo(Terms.mul(-1, number))));
    }

    /** The number modulo n, from 0 to n - 1. */
    public static Term modulo(Term number) {
        return Terms.apply(Function.POSITION, Terms.apply(Function.IN_TURN, number));
    }
}
