package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** A finite world in which terms have values: n processes, how many values each sort has, and what functions yield. */
public final class Structure {
    /** The processes of small groups; validation makes thousands of structures and asks each once. */
    private static final List<List<Value>> FEW =
            IntStream.rangeClosed(1, 8).mapToObj(Structure::processes).toList();

    private final int n;
    private final Map<Sort.Values, Integer> sizes;
    private final IntegerDomain integers;
    private final Map<Function, FunctionTable> tables;
    private final Map<Function, Value> otherwise;
    private final Map<Function, java.util.function.Function<List<Value>, Value>> computed;
    private final Map<Sort, List<Value>> domains = new ConcurrentHashMap<>();
    /** Null unless the work on this structure is counted. */
    private final EvaluationMeter meter;

    /** Null until it is asked for. Threads that race compute equal lists. */
    private volatile List<Value> storedIntegerKeys;

    private Structure(Builder builder) {
        this.n = builder.n;
        this.meter = builder.meter;
        this.computed = new HashMap<>(builder.computed);
        this.sizes = new LinkedHashMap<>(builder.sizes);
        this.integers = builder.integers;
        this.tables = new LinkedHashMap<>(builder.tables);
        this.otherwise = new LinkedHashMap<>(builder.otherwise);
    }

    /** Starts a structure of n processes, {@code n >= 1}. */
    public static Builder of(int n) {
        return new Builder(n);
    }

    /** The number of processes. */
    public int n() {
        return n;
    }

    /** Counts work on this structure, if it has a meter. */
    public void spend(long units) {
        if (meter != null) {
            meter.spend(units);
        }
    }

    /** The number of values of the sort. */
    public int size(Sort.Values sort) {
        Integer size = sizes.get(sort);
        if (size == null) {
            throw new IllegalArgumentException("the structure does not say how many values the sort " + sort + " has");
        }
        return size;
    }

    /** The ordered sorts of which it says how many values they have. */
    public Set<Sort.Values> sorts() {
        return Collections.unmodifiableSet(sizes.keySet());
    }

    /** What a variable of the sort ranges over, in order. */
    public List<Value> domain(Sort sort) {
        List<Value> known = sort == Sort.PID && n <= FEW.size() ? FEW.get(n - 1) : domains.get(sort);
        return known != null ? known : domains.computeIfAbsent(sort, this::members);
    }

    private static List<Value> processes(int n) {
        return IntStream.range(0, n).<Value>mapToObj(Value.Process::new).toList();
    }

    private List<Value> members(Sort sort) {
        List<Value> domain = new ArrayList<>();
        if (sort == Sort.BOOL) {
            domain.add(new Value.Truth(false));
            domain.add(new Value.Truth(true));
        } else if (sort == Sort.PID) {
            domain.addAll(processes(n));
        } else if (sort == Sort.INT) {
            domain.addAll(integers.values());
        } else if (sort instanceof Sort.Values values) {
            for (int i = 0; i < size(values); i++) {
                domain.add(new Value.Element(values, i));
            }
        } else if (sort instanceof Sort.Enumeration enumeration) {
            for (int i = 0; i < enumeration.constants().size(); i++) {
                domain.add(new Value.Constant(enumeration, i));
            }
        } else {
            throw new IllegalArgumentException("no variable ranges over the sort " + sort);
        }
        return List.copyOf(domain);
    }

    /** The functions that have values here, in the order in which they were given. */
    public List<Function> functions() {
        return List.copyOf(tables.keySet());
    }

    /** The values of a function by its arguments. */
    public Map<List<Value>, Value> table(Function function) {
        FunctionTable table = tables.get(function);
        return table == null ? Map.of() : table.entries();
    }

    /**
     * The integer keys at which its collections have stored values, each once, in the order of the tables. The functions
     * of a collection take its owner first, and then the key.
     */
    public List<Value> storedIntegerKeys() {
        if (storedIntegerKeys == null) {
            Set<Value> keys = new LinkedHashSet<>();
            tables.forEach((function, table) -> {
                if (function.parameters().indexOf(Sort.INT) > 0) {
                    table.addIntegerArgumentsTo(keys);
                }
            });
            storedIntegerKeys = List.copyOf(keys);
        }
        return storedIntegerKeys;
    }

    /** What the function yields, if the structure says. */
    public Optional<Value> valueOf(Function function, List<Value> arguments) {
        if (function == Function.N) {
            return Optional.of(new Value.Int(n));
        }
        if (function.role() == Role.RING && arguments.size() == 1) {
            return Optional.of(
                    arguments.get(0) instanceof Value.Process process
                            ? new Value.Int(process.index())
                            : new Value.Process(Math.floorMod(((Value.Int) arguments.get(0)).value(), n)));
        }
        if (!computed.isEmpty() && computed.containsKey(function)) {
            return Optional.of(computed.get(function).apply(arguments));
        }
        FunctionTable table = tables.get(function);
        Value value = table == null ? null : table.get(arguments);
        return Optional.ofNullable(value != null ? value : otherwise.get(function));
    }

    /**
     * The value that was set for up to two processes; those that the function lacks come first, as 0. If this is null, {@link #valueOf} tells.
     */
    Value valueAt(Function function, int first, int second) {
        FunctionTable table = function.role() == Role.RING ? null : tables.get(function);
        return table == null ? null : table.get(first, second);
    }

    /** As {@link #valueOf}, but throws an {@link IllegalArgumentException} if the structure does not say. */
    Value requiredValueOf(Function function, List<Value> arguments) {
        Optional<Value> value = valueOf(function, arguments);
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "the structure has no value for " + function.name() + " of " + arguments);
        }
        return value.get();
    }

    /** What is stored for the function. Those of the ring are left to {@link #valueOf}, whatever was set for them. */
    StoredFunction stored(Function function) {
        return function.role() == Role.RING
                ? StoredFunction.NOTHING
                : new StoredFunction(tables.get(function), otherwise.get(function), computed.containsKey(function));
    }

    IntegerDomain integerDomain() {
        return integers;
    }

    boolean isMetered() {
        return meter != null;
    }

    /** A builder with the processes and sorts of this structure, but no functions. */
    public Builder withoutFunctions() {
        Builder builder = of(n);
        builder.integers = integers;
        builder.meter = meter;
        builder.sizes.putAll(sizes);
        return builder;
    }

    /** A builder with everything of this structure, to be changed or extended. */
    public Builder toBuilder() {
        Builder builder = withoutFunctions();
        builder.tables.putAll(tables);
        builder.computed.putAll(computed);
        builder.otherwise.putAll(otherwise);
        return builder;
    }

    /** One line per function, as in {@code x = {p0: 1, p1: 0}}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("n = ").append(n).append('\n');
        tables.forEach((function, table) -> {
            text.append(function.name()).append(" = ");
            if (function.parameters().isEmpty()) {
                text.append(table.get(List.of()));
            } else {
                List<String> entries = new ArrayList<>();
                table.entries()
                        .forEach((arguments, value) -> entries.add(String.join(
                                        ",",
                                        arguments.stream().map(Value::toString).toList())
                                + ": " + value));
                text.append('{').append(String.join(", ", entries)).append('}');
            }
            text.append('\n');
        });
        return text.toString();
    }

    /** Collects what a structure says. */
    public static final class Builder {
        private final int n;
        private final Map<Sort.Values, Integer> sizes = new LinkedHashMap<>();
        private final Map<Function, FunctionTable> tables = new LinkedHashMap<>();
        /** The tables that belong to no structure, so that they can be changed. */
        private final Map<Function, FunctionTable> own = new HashMap<>();

        private final Map<Function, Value> otherwise = new LinkedHashMap<>();
        private IntegerDomain integers = IntegerDomain.EMPTY;
        private EvaluationMeter meter;
        private final Map<Function, java.util.function.Function<List<Value>, Value>> computed = new HashMap<>();

        private Builder(int n) {
            if (n < 1) {
                throw new IllegalArgumentException("a structure of n = " + n + " processes; there is at least one");
            }
            this.n = n;
        }

        /** The meter counts the work on the structure, and on those that are made from it. */
        public Builder metered(EvaluationMeter counting) {
            meter = counting;
            return this;
        }

        private void spend(long units) {
            if (meter != null) {
                meter.spend(units);
            }
        }

        /** The sort has this many values, at least one. */
        public Builder values(Sort.Values sort, int size) {
            if (size < 1) {
                throw new IllegalArgumentException("sort " + sort + " of " + size + " values; there is at least one");
            }
            sizes.put(sort, size);
            return this;
        }

        /** The integers over which a variable ranges. */
        public Builder integers(long smallest, long largest) {
            this.integers = IntegerDomain.range(smallest, largest);
            return this;
        }

        /** The integers over which a variable ranges, in ascending order. */
        public Builder integers(Collection<Long> ascending) {
            this.integers = IntegerDomain.of(ascending);
            return this;
        }

        /** The function yields the value for the arguments. */
        public Builder set(Function function, List<Value> arguments, Value value) {
            spend(1);
            FunctionTable table = own.get(function);
            if (table == null) {
                FunctionTable shared = tables.get(function);
                table = shared == null ? new FunctionTable(function, n) : new FunctionTable(shared);
                own.put(function, table);
                tables.put(function, table);
            }
            table.set(arguments, value);
            return this;
        }

        /**
         * The function is computed where it is asked for, once for the same arguments. The structure is then for one thread.
         */
        public Builder computed(Function function, java.util.function.Function<List<Value>, Value> values) {
            Map<List<Value>, Value> known = new HashMap<>();
            computed.put(function, arguments -> known.computeIfAbsent(List.copyOf(arguments), values));
            return without(function);
        }

        /** Forgets the values that were set for the function. */
        public Builder without(Function function) {
            tables.remove(function);
            own.remove(function);
            return this;
        }

        /** Variables range over these integers too. */
        public Builder alsoIntegers(long smallest, long largest) {
            spend(integers.size() + largest - smallest);
            integers = integers.withRange(smallest, largest);
            return this;
        }

        /** The constant has the value. */
        public Builder set(Function constant, Value value) {
            return set(constant, List.of(), value);
        }

        /** What the function yields for arguments not set. */
        public Builder otherwise(Function function, Value value) {
            otherwise.put(function, value);
            return this;
        }

        /** The structure. */
        public Structure build() {
            own.clear();
            return new Structure(this);
        }
    }
}
