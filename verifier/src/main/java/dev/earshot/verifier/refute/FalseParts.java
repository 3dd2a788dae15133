package dev.earshot.verifier.refute;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Definition;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/** Splits a false claim into its conjuncts, descending only into the false ones. */
final class FalseParts {
    private final GuidedClaim.At reading;
    private final CodePlace stated;
    private final Structure structure;
    private final List<FalsePart> parts = new ArrayList<>();

    /** The calls of named predicates, and their negations, by what they say; outer ones first. */
    private final Map<Term, Term> names = new LinkedHashMap<>();

    private final TermMemo<Term> normals = new TermMemo<>();
    private final TermMemo<Term> negations = new TermMemo<>();
    private final TermMemo<Term> foldings = new TermMemo<>();
    private final Set<Instance> split = new HashSet<>();

    private record Instance(Term term, List<Value> values) {}

    FalseParts(GuidedClaim.At reading, CodePlace stated, Structure structure) {
        this.reading = reading;
        this.stated = stated;
        this.structure = structure;
        for (int i = reading.definitions().size() - 1; i >= 0; i--) {
            Definition definition = reading.definitions().get(i);
            boolean isAmbiguous = reading.definitions().stream()
                    .anyMatch(other -> other.call() == definition.call() && other.formula() != definition.formula());
            if (!isAmbiguous
                    && !(definition.formula() instanceof Literal)
                    && definition.formula().free().containsAll(definition.call().free())) {
                names.putIfAbsent(normal(definition.formula()), definition.call());
                names.putIfAbsent(negated(definition.formula()), Terms.not(definition.call()));
            }
        }
    }

    /**
     * The parts that are false of the first processes of which the claim is; none if it cannot be evaluated, or is
     * true.
     */
    List<FalsePart> all() {
        try {
            Term formula = normal(reading.formula());
            if (!holds(formula, Map.of())) {
                take(formula, List.of(), new LinkedHashMap<>());
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // it speaks of something that the run does not tell
            return List.of();
        }
        return List.copyOf(parts);
    }

    private boolean holds(Term term, Map<Var, Value> values) {
        return Evaluator.evaluate(term, structure, values).equals(new Value.Truth(true));
    }

    /**
     * Takes a false term apart.
     *
     * @param premises what is true, and is a condition for the term
     */
    private void take(Term term, List<Term> premises, Map<Var, Value> values) {
        if (isCompound(term)
                && !split.add(
                        new Instance(term, term.free().stream().map(values::get).toList()))) {
            return;
        }
        if (term instanceof Bind bind && bind.is(Binder.FOR_ALL)) {
            witness(bind, premises, values);
        } else if (term instanceof Apply apply && apply.is(Operator.AND)) {
            apply.arguments().stream()
                    .filter(each -> !holds(each, values))
                    .forEach(each -> take(each, premises, values));
        } else if (term instanceof Apply apply && apply.is(Operator.OR)) {
            disjunction(apply, premises, values);
        } else if (term instanceof Apply apply && apply.is(Operator.ITE)) {
            Term condition = apply.argument(0);
            boolean is = holds(condition, values);
            take(apply.argument(is ? 1 : 2), with(premises, is ? condition : Terms.not(condition)), values);
        } else {
            add(term, premises, values);
        }
    }

    /** The negation normal form, since javac inverts conditions. */
    private Term normal(Term term) {
        return normals.of(term, this::normalise);
    }

    private Term normalise(Term term) {
        if (term instanceof Bind bind && bind.sort() == Sort.BOOL) {
            return Terms.rebind(bind.binder(), bind.variables(), normal(bind.body()));
        }
        if (!(term instanceof Apply apply)) {
            return term;
        }
        if (apply.is(Operator.AND)) {
            return Terms.and(normal(apply.arguments()));
        }
        if (apply.is(Operator.OR)) {
            return Terms.or(normal(apply.arguments()));
        }
        return apply.is(Operator.NOT) ? negated(apply.argument(0)) : term;
    }

    private List<Term> normal(List<Term> terms) {
        return terms.stream().map(this::normal).toList();
    }

    /** The negation of the term, in the same form. */
    private Term negated(Term term) {
        return negations.of(term, this::negate);
    }

    private Term negate(Term term) {
        if (term instanceof Bind bind && bind.is(Binder.FOR_ALL)) {
            return Terms.exists(bind.variables(), negated(bind.body()));
        }
        if (term instanceof Bind bind && bind.is(Binder.EXISTS)) {
            return Terms.forAll(bind.variables(), negated(bind.body()));
        }
        if (term instanceof Apply apply && (apply.is(Operator.AND) || apply.is(Operator.OR))) {
            List<Term> others = apply.arguments().stream().map(this::negated).toList();
            return apply.is(Operator.AND) ? Terms.or(others) : Terms.and(others);
        }
        return term instanceof Apply apply && apply.is(Operator.NOT) ? normal(apply.argument(0)) : Terms.not(term);
    }

    /** Whether several conditions are claimed together in the term. */
    private static boolean isCompound(Term term) {
        return term instanceof Bind bind && bind.is(Binder.FOR_ALL)
                || term instanceof Apply apply && (apply.is(Operator.AND) || apply.is(Operator.ITE));
    }

    private static List<Term> with(List<Term> premises, Term more) {
        List<Term> longer = new ArrayList<>(premises);
        longer.add(more);
        return longer;
    }

    /** Splits the conclusion of an implication, if it has a single one. */
    private void disjunction(Apply or, List<Term> premises, Map<Var, Value> values) {
        List<Term> implied =
                or.arguments().stream().filter(FalseParts::isCompound).toList();
        if (implied.size() != 1) {
            add(or, premises, values);
            return;
        }
        List<Term> conditions = new ArrayList<>(premises);
        or.arguments().stream()
                .filter(each -> each != implied.get(0))
                .map(this::negated)
                .forEach(conditions::add);
        take(implied.get(0), conditions, values);
    }

    /** The first processes and values of which it is false. */
    private void witness(Bind bind, List<Term> premises, Map<Var, Value> values) {
        search(bind, 0, values).ifPresent(found -> take(bind.body(), premises, found));
    }

    private Optional<Map<Var, Value>> search(Bind bind, int index, Map<Var, Value> values) {
        if (index == bind.variables().size()) {
            return holds(bind.body(), values) ? Optional.empty() : Optional.of(values);
        }
        Var variable = bind.variables().get(index);
        for (Value value : structure.domain(variable.sort())) {
            Map<Var, Value> more = new LinkedHashMap<>(values);
            more.put(variable, value);
            Optional<Map<Var, Value>> found = search(bind, index + 1, more);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private void add(Term part, List<Term> premises, Map<Var, Value> values) {
        Term whole = Terms.implies(Terms.and(premises.stream().map(this::folded).toList()), foldedInside(part));
        List<Term> within = within(part, values);
        Set<String> taken = new HashSet<>();
        Rewriting.functions(whole).stream().map(Function::name).forEach(taken::add);
        Map<Var, Term> named = new LinkedHashMap<>();
        Map<String, String> bindings = new LinkedHashMap<>();
        values.forEach((variable, value) -> {
            if (whole.free().contains(variable)
                    || within.stream().anyMatch(call -> call.free().contains(variable))) {
                String name = variable.name();
                for (int i = 1; !taken.add(name); i++) {
                    name = variable.name() + i;
                }
                named.put(variable, Var.fresh(name, variable.sort()));
                bindings.put(name, shown(value));
            }
        });
        StringBuilder text =
                new StringBuilder(Rewriting.substitute(whole, named).toString());
        within.forEach(call -> text.append(", in ").append(Rewriting.substitute(call, named)));
        parts.add(new FalsePart(text + counts(part, values, named), line(part), bindings));
    }

    /** The values of the counts in the part, as a clause. One that depends on a quantified variable has a range. */
    private String counts(Term part, Map<Var, Value> values, Map<Var, Term> named) {
        Map<Term, String> counts = new LinkedHashMap<>();
        Rewriting.visit(part, term -> {
            List<Var> open = term.free().stream()
                    .filter(each -> !values.containsKey(each))
                    .toList();
            if (term instanceof Bind bind && bind.is(Binder.COUNT) && open.size() <= 2) {
                LongSummaryStatistics range = numbers(term, open, values).summaryStatistics();
                if (range.getCount() > 0) {
                    counts.put(
                            term, range.getMin() + (range.getMin() == range.getMax() ? "" : " to " + range.getMax()));
                }
            }
        });
        StringJoiner text = new StringJoiner(", and ", ", where ", "").setEmptyValue("");
        counts.forEach((count, value) ->
                text.add((counts.size() == 1 ? "the count" : Rewriting.substitute(count, named)) + " is " + value));
        return text.toString();
    }

    private LongStream numbers(Term count, List<Var> open, Map<Var, Value> values) {
        try {
            if (open.isEmpty()) {
                return LongStream.of(((Value.Int) Evaluator.evaluate(count, structure, values)).value());
            }
            return structure.domain(open.get(0).sort()).stream().flatMapToLong(value -> {
                Map<Var, Value> more = new LinkedHashMap<>(values);
                more.put(open.get(0), value);
                return numbers(count, open.subList(1, open.size()), more);
            });
        } catch (IllegalArgumentException | ArithmeticException e) {
            // the part is false without this count
            return LongStream.empty();
        }
    }

    /** The calls of named predicates that have the part in them and are false, the innermost first. */
    private List<Term> within(Term part, Map<Var, Value> values) {
        List<Term> calls = new ArrayList<>();
        for (Definition definition : reading.definitions()) {
            Term formula = normal(definition.formula());
            Set<Term> inside = new HashSet<>();
            Rewriting.visit(formula, inside::add);
            boolean isBound = values.keySet().containsAll(formula.free())
                    && values.keySet().containsAll(definition.call().free());
            if (inside.contains(part) && isBound && !holds(formula, values) && !calls.contains(definition.call())) {
                calls.add(definition.call());
            }
        }
        return calls;
    }

    /** The term with the calls of named predicates in place of what they say. */
    private Term folded(Term term) {
        Term call = names.get(term);
        return call != null ? call : foldings.of(term, this::foldedInside);
    }

    private Term foldedInside(Term term) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), folded(bind.body()));
        }
        if (!(term instanceof Apply apply && (apply.is(Operator.AND) || apply.is(Operator.OR)))) {
            return term;
        }
        List<Term> arguments = new ArrayList<>(apply.arguments());
        // a conjunction within a conjunction has been merged with it
        names.forEach((formula, call) -> {
            if (formula != term
                    && formula instanceof Apply merged
                    && merged.symbol() == apply.symbol()
                    && arguments.containsAll(merged.arguments())) {
                arguments.set(arguments.indexOf(merged.argument(0)), call);
                arguments.removeAll(merged.arguments());
            }
        });
        return Terms.rebuild(
                apply.symbol(), arguments.stream().map(this::folded).toList());
    }

    private static String shown(Value value) {
        return value instanceof Value.Process process ? "p" + process.index() : value.toString();
    }

    /** The line of the part, or of the first of its parts of which one is known. */
    private CodePlace line(Term part) {
        CodePlace known = reading.lines().get(part);
        if (known != null) {
            return known;
        }
        CodePlace[] found = {null};
        Rewriting.visit(part, inner -> {
            if (found[0] == null && !inner.free().isEmpty()) {
                found[0] = reading.lines().get(inner);
            }
        });
        return found[0] == null ? stated : found[0];
    }
}
