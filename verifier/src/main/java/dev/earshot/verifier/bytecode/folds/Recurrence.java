package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One term of the state of a fold.
 *
 * @param symbol stands for its value before an iteration
 * @param keys the arguments of the symbol, if the term belongs to a set or map
 * @param guard over the symbols: whether code can observe the term, as it cannot behind null
 * @param initial its value before the first iteration
 * @param step its value after an iteration, over the symbols and the element
 */
public record Recurrence(Function symbol, List<Var> keys, Term guard, Term initial, Term step) {
    public Recurrence {
        keys = List.copyOf(keys);
    }

    public Term current() {
        return Terms.apply(symbol, List.<Term>copyOf(keys));
    }

    public Recurrence withStep(Term other) {
        return new Recurrence(symbol, keys, guard, initial, other);
    }

    /** The term in a state, which gives some recurrences a value over their keys. */
    public static Term in(Map<Recurrence, Term> state, Term term) {
        Set<Var> incoming = new HashSet<>();
        state.values().forEach(value -> incoming.addAll(value.free()));
        // values may mention the symbols, and rebuilding may show a value to the rule again
        Map<Function, Function> marked = new HashMap<>();
        Map<Symbol, Map.Entry<Recurrence, Term>> byMark = new HashMap<>();
        for (Map.Entry<Recurrence, Term> entry : state.entrySet()) {
            Function symbol = entry.getKey().symbol;
            Function mark = symbol.as(symbol.name() + "*", symbol.role());
            marked.put(symbol, mark);
            byMark.put(mark, entry);
        }
        return SubtermRewriting.replace(Rewriting.rename(term, marked), incoming, part -> {
            Map.Entry<Recurrence, Term> entry = part instanceof Apply apply ? byMark.get(apply.symbol()) : null;
            return entry == null
                    ? part
                    : Rewriting.substitute(
                            entry.getValue(),
                            SubtermRewriting.binding(entry.getKey().keys, ((Apply) part).arguments()));
        });
    }

    static Map<Recurrence, Term> state(
            Collection<Recurrence> all, java.util.function.Function<Recurrence, Term> value) {
        Map<Recurrence, Term> state = new LinkedHashMap<>();
        all.forEach(each -> state.put(each, value.apply(each)));
        return state;
    }

    /** Those of the recurrences that the term mentions. */
    public static List<Recurrence> among(Collection<Recurrence> all, Term term) {
        Set<Function> used = Rewriting.functions(term);
        return all.stream().filter(each -> used.contains(each.symbol)).toList();
    }

    /** Whether the step reads the sets and maps among these at its own keys only. */
    boolean isPointwise(Collection<Recurrence> all) {
        return all.stream()
                .noneMatch(other -> Rewriting.contains(
                        step,
                        part -> other.isAppliedIn(part)
                                && !(part.equals(other.current()) && step.free().containsAll(other.keys))));
    }

    private boolean isAppliedIn(Term term) {
        return term instanceof Apply apply && apply.symbol().equals(symbol);
    }

    /** Reads at its own keys where that makes no difference, as in {@code k = v ? tally(v) + 1 : tally(k)}. */
    Recurrence pointwise(Collection<Recurrence> all) {
        Term local = step;
        List<Term> congruence = new ArrayList<>();
        for (Recurrence other : all) {
            if (!other.keys.isEmpty() && keys.containsAll(other.keys)) {
                for (Term read : SubtermRewriting.find(step, other::isAppliedIn)) {
                    List<Term> equal = new ArrayList<>();
                    SubtermRewriting.binding(other.keys, ((Apply) read).arguments())
                            .forEach((key, at) -> equal.add(Terms.eq(key, at)));
                    congruence.add(Terms.implies(Terms.and(equal), Terms.eq(read, other.current())));
                    local = SubtermRewriting.replace(local, read, other.current());
                }
            }
        }
        return LinearArithmeticProver.follows(Terms.and(congruence), Terms.eq(step, local)) ? withStep(local) : this;
    }
}
