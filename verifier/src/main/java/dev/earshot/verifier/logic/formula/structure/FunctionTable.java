package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The values of one function in a structure. Those at one or two processes are in an array, since they are asked for
 * most.
 */
final class FunctionTable {
    private final int n;

    /** How many processes the array is indexed by; -1 if it is not used. */
    private final int arity;

    private final List<Sort> parameters;
    private final Value[] dense;
    private final Map<List<Value>, Value> sparse;

    /** Null until it is asked for. Threads that race build equal indexes. */
    private volatile CodeIndex sparseByCodes;

    FunctionTable(Function function, int n) {
        List<Sort> sorts = function.parameters();
        boolean isDense = sorts.size() <= 2 && Collections.frequency(sorts, Sort.PID) == sorts.size();
        this.n = n;
        this.parameters = sorts;
        this.arity = isDense ? sorts.size() : -1;
        this.dense = new Value[arity == 2 ? Math.multiplyExact(n, n) : arity == 1 ? n : 1];
        this.sparse = new LinkedHashMap<>();
    }

    /** A copy. */
    FunctionTable(FunctionTable other) {
        this.n = other.n;
        this.parameters = other.parameters;
        this.arity = other.arity;
        this.dense = other.dense.clone();
        this.sparse = new LinkedHashMap<>(other.sparse);
    }

    /** The index in the array; -1 if these arguments have none. */
    private int index(List<Value> arguments) {
        if (arguments.size() != arity) {
            return -1;
        }
        int index = 0;
        for (int i = 0; i < arity; i++) {
            if (!(arguments.get(i) instanceof Value.Process process) || process.index() >= n) {
                return -1;
            }
            index = index * n + process.index();
        }
        return index;
    }

    void set(List<Value> arguments, Value value) {
        int index = index(arguments);
        if (index >= 0) {
            dense[index] = value;
        } else {
            sparse.put(List.copyOf(arguments), value);
        }
    }

    /** Null if no value was set. */
    Value get(List<Value> arguments) {
        int index = index(arguments);
        return index >= 0 ? dense[index] : sparse.get(arguments);
    }

    /** The value of a function of two processes, or of one if the first is 0; null if the array has none. */
    Value get(int first, int second) {
        return first < n && second < n ? dense[first * n + second] : null;
    }

    /** The values that are not in the array. Only for the table of a built structure, which no builder changes. */
    CodeIndex sparseByCodes() {
        if (sparseByCodes == null) {
            sparseByCodes = new CodeIndex(parameters, sparse);
        }
        return sparseByCodes;
    }

    /** Adds the integers among the arguments at which a value was set. The array has none. */
    void addIntegerArgumentsTo(Set<Value> integers) {
        for (List<Value> arguments : sparse.keySet()) {
            for (Value argument : arguments) {
                if (argument instanceof Value.Int) {
                    integers.add(argument);
                }
            }
        }
    }

    Map<List<Value>, Value> entries() {
        Map<List<Value>, Value> entries = new LinkedHashMap<>();
        for (int i = 0; i < dense.length; i++) {
            if (dense[i] != null) {
                List<Value> pair = List.of(new Value.Process(i / n), new Value.Process(i % n));
                entries.put(pair.subList(2 - arity, 2), dense[i]);
            }
        }
        entries.putAll(sparse);
        return Collections.unmodifiableMap(entries);
    }
}
