package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.Recurrence;
import dev.earshot.verifier.bytecode.folds.SubtermRewriting;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A variable or object that a loop changes, with a symbol for each of its terms. */
final class LoopAccumulator {
    private static final Var IS_OLD = Var.fresh("old", Sort.BOOL);

    /** Stands for the value before an iteration. */
    final Val value;

    private final Call call;

    /** The content of a cell; an array there cannot change its length. */
    private final Datum whole;

    private final Map<Function, Recurrence> symbols = new LinkedHashMap<>();

    /** Whether it is an int that is only ever 0 or 1, which is how bytecode holds a truth value. */
    private final boolean isBit;

    private LoopAccumulator(Call call, Object key, Datum sample) {
        this.call = call;
        this.whole = key instanceof Val.Cell ? sample : SymbolicCollections.NOTHING;
        this.isBit = key instanceof Loop.Local
                && sample instanceof Datum.Atom atom
                && atom.type() == int.class
                && Numbers.asBool(atom.term()) != null;
        List<Var> keys = key instanceof StackFrame.Sent && key != StackFrame.Sent.CALLED
                ? List.of(call.target().receiver)
                : List.of();
        this.value = isBit
                ? Val.integer(Numbers.asInt(Val.bool(symbol(Sort.BOOL, keys, Literal.TRUE))))
                : new Val.Data(lift(sample, keys, Literal.TRUE));
    }

    /** One that can hold both values. */
    static LoopAccumulator of(Call call, Object key, Val old, Val now) {
        Val joined = Conditionals.join(IS_OLD, plain(old), plain(now));
        if (joined instanceof Val.Data data) {
            return new LoopAccumulator(call, key, data.datum());
        }
        throw new Unreadable(
                now instanceof Val.Clash clash
                        ? clash.message()
                        : "a loop replaces " + Describe.kind(old) + " by " + Describe.kind(now)
                                + "; keep a number, a value or a record in that variable");
    }

    /** The value with an int as one term. */
    static Val plain(Val value) {
        return (value instanceof Val.Cases || value instanceof Val.Distinct) && Numbers.asInt(value) != null
                ? Convert.ofCases(value)
                : value;
    }

    private Term symbol(Sort sort, List<Var> keys, Term guard) {
        Function symbol = Function.of(
                "accumulator#" + call.machine().number(),
                keys.stream().map(Var::sort).toList(),
                sort,
                Role.UNSPECIFIED);
        Recurrence recurrence =
                new Recurrence(symbol, keys, guard, SubtermRewriting.arbitrary(sort), SubtermRewriting.arbitrary(sort));
        symbols.put(symbol, recurrence);
        return recurrence.current();
    }

    private Datum lift(Datum datum, List<Var> keys, Term guard) {
        if (datum instanceof Datum.Atom atom) {
            return new Datum.Atom(symbol(atom.term().sort(), keys, guard), atom.type());
        }
        if (datum instanceof Datum.Product product) {
            return new Datum.Product(
                    product.type(),
                    product.components().stream()
                            .map(each -> lift(each, keys, guard))
                            .toList());
        }
        if (datum instanceof Datum.Maybe maybe) {
            Term present = symbol(Sort.BOOL, keys, guard);
            return new Datum.Maybe(present, lift(maybe.content(), keys, Terms.and(guard, present)), maybe.optional());
        }
        if (datum instanceof Datum.Choice choice) {
            List<Datum.Case> cases = new ArrayList<>();
            for (Datum.Case each : choice.cases()) {
                Term holds = symbol(Sort.BOOL, keys, guard);
                cases.add(new Datum.Case(each.type(), holds, lift(each.content(), keys, Terms.and(guard, holds))));
            }
            return new Datum.Choice(cases);
        }
        if (datum instanceof Datum.Members members) {
            Var element = members.element().renewed();
            return new Datum.Members(
                    element, symbol(Sort.BOOL, ComprehensionOperations.concat(keys, List.of(element)), guard));
        }
        if (datum instanceof Datum.Table table) {
            Var key = table.key().renewed();
            return new Datum.Table(
                    key, lift(table.content(), ComprehensionOperations.concat(keys, List.of(key)), guard));
        }
        if (datum instanceof Datum.Keyed keyed && !MapEntryMeanings.isMark(keyed)) {
            Datum.Keyed apart = SymbolicCollections.over(
                    keyed, SymbolicCollections.pattern(keyed.key(), SymbolicCollections.NOTHING));
            List<Var> entry = ComprehensionOperations.concat(keys, apart.variables());
            if (!keyed.origin().isIndexed()) {
                Term has = symbol(Sort.BOOL, entry, guard);
                return apart.with(has, lift(apart.value(), entry, Terms.and(guard, has)));
            }
            boolean isFixed = keyed.origin().type().isArray()
                    && (datum.equals(whole)
                            ? !keyed.extent().free().contains(IS_OLD)
                            : Set.of(Function.N).containsAll(Rewriting.functions(keyed.extent()))
                                    && keyed.extent().free().isEmpty());
            return apart.with(
                    isFixed ? keyed.extent() : symbol(Sort.INT, keys, guard), lift(apart.value(), entry, Literal.TRUE));
        }
        return datum instanceof Datum.Keyed ? MapEntryMeanings.carried(call, datum) : datum;
    }

    boolean canHold(Val other) {
        return terms(other) != null;
    }

    /** What each symbol is in the other value: itself where that has null. Null if the value has another shape. */
    private @Nullable Map<Function, Term> terms(Val other) {
        if (isBit) {
            Term truth = Numbers.asBool(other);
            return truth == null ? null : Map.of(symbols.keySet().iterator().next(), truth);
        }
        Val joined = Conditionals.join(IS_OLD, value, plain(other));
        List<Term> own = Substitutions.terms(value);
        List<Term> both = Substitutions.terms(joined);
        if (own.size() != both.size()
                || !Substitutions.in(joined, Map.of(IS_OLD, Literal.TRUE)).equals(value)) {
            return null;
        }
        Map<Function, Term> terms = new HashMap<>();
        for (int i = 0; i < own.size(); i++) {
            Term term = Rewriting.substitute(both.get(i), IS_OLD, Literal.FALSE);
            if (own.get(i) instanceof Apply apply
                    && apply.symbol() instanceof Function symbol
                    && symbols.containsKey(symbol)) {
                terms.put(symbol, term);
            } else if (!term.equals(own.get(i))) {
                return null;
            }
        }
        return terms;
    }

    List<Recurrence> recurrences(Val initial, Val next) {
        Map<Function, Term> first = terms(initial);
        Map<Function, Term> steps = terms(next);
        if (first == null || steps == null) {
            throw new Unreadable("a loop keeps values of several types in one variable; use a variable for each");
        }
        List<Recurrence> recurrences = new ArrayList<>();
        symbols.forEach((symbol, each) -> {
            Term start = Objects.requireNonNull(first.get(symbol));
            recurrences.add(new Recurrence(
                    symbol,
                    each.keys(),
                    each.guard(),
                    start.equals(each.current()) ? each.initial() : start,
                    Objects.requireNonNull(steps.get(symbol))));
        });
        return recurrences;
    }
}
