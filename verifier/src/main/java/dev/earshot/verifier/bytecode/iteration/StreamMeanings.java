package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Lambdas;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.models.CollectorsModel;
import dev.earshot.verifier.bytecode.models.StreamModel;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Streams. Their stages are lazy views, which are read where a terminal operation runs. All elements are boxed. */
final class StreamMeanings {
    /** A function of any functional interface, which takes and gives boxes. */
    record Boxing(Class<?> functional, Val function) implements Meaning {
        @Override
        public Val of(Call call) {
            return apply(call, call.arguments().subList(1, call.arguments().size()));
        }

        Val apply(Call call, List<Val> boxes) {
            Method method = Lambdas.functional(functional);
            Type[] types = Type.getArgumentTypes(method);
            Val result = call.applied(
                    functional,
                    function,
                    call.path(),
                    IntStream.range(0, types.length)
                            .mapToObj(i -> call.adapted(boxes.get(i), OBJECT, types[i]))
                            .toArray(Val[]::new));
            result.requireUsable();
            return method.getReturnType() == boolean.class
                    ? result
                    : call.adapted(result, Type.getReturnType(method), OBJECT);
        }
    }

    /** Elements that the JDK knows to be in natural order. Its {@code distinct} then compares only neighbours. */
    private record Sorted(IterationSources.LazyElements elements) implements IterationSources.LazyElements {
        @Override
        public List<ElementComprehension> runs(Call now) {
            return elements.runs(now);
        }
    }

    /** A range that only fields bound. It is read once the next stage shows which list it indexes. */
    private record FieldRange(Term from, Term to, Unreadable refusal) implements IterationSources.LazyElements {
        @Override
        public List<ElementComprehension> runs(Call now) {
            throw refusal;
        }
    }

    /** The operations that apply a function to the elements from the first on. */
    private static final Set<String> APPLYING = Set.of(
            "allMatch", "anyMatch", "noneMatch", "forEach", "forEachOrdered", "filter", "map", "mapToObj", "mapToLong");

    private static final Type OBJECT = Type.getType(Object.class);

    private final Call call;
    private final Method method;
    private final Val source;

    /** Whether the source is the content of a {@link QuantifiedRange}, so that the next stage is one too. */
    private final boolean isQuantified;

    private StreamMeanings(Call call, Method method) {
        this.call = call;
        this.method = method;
        Val taken = bounded(call, method, IteratorMeanings.take(call, call.argument(0)));
        if (taken instanceof Val.Opaque view && view.content() instanceof QuantifiedRange range) {
            if (!QuantifiedRange.supports(call)) {
                throw QuantifiedRange.refusal();
            }
            this.source = range.elements();
            this.isQuantified = true;
        } else {
            this.source = taken;
            this.isQuantified = false;
        }
    }

    /** A {@link FieldRange} as the indices of the list that the function of the call reads, or else as a {@link QuantifiedRange}; any other source as it is. */
    private static Val bounded(Call call, Method method, Val source) {
        if (!(source instanceof Val.Opaque view && view.content() instanceof FieldRange range)) {
            return source;
        }
        Optional<Val> indices = APPLYING.contains(call.name()) ? asIndices(call, method, range) : Optional.empty();
        if (indices.isEmpty() && !QuantifiedRange.supports(call)) {
            throw call.target().kind == Target.Kind.CLAIM ? QuantifiedRange.refusal() : range.refusal();
        }
        return indices.orElseGet(
                () -> IterationSources.view(Iterable.class, QuantifiedRange.of(call, range.from(), range.to())));
    }

    private static Optional<Val> asIndices(Call call, Method method, FieldRange range) {
        Var index = Var.fresh("i", Sort.INT);
        Boxing function = new Boxing(method.getParameterTypes()[0], call.nonNull(1));
        return IndexedPrefix.of(
                        call,
                        index,
                        range.from(),
                        path -> function.apply(call.apart().on(path), List.of(Val.of(index, Integer.class))))
                .map(prefix -> new Val.Sequence(prefix.between(call, range.from(), range.to())));
    }

    /** A static method that makes a stream. */
    static Val create(Call call, Method method) {
        Val source = switch (call.name()) {
            case "stream" -> {
                if (call.arguments().size() != 2 || !Literal.FALSE.equals(Numbers.asBool(call.argument(1)))) {
                    throw new Unreadable("parallel streams are not supported; use in.stream()", "stream");
                }
                yield IteratorMeanings.take(call, call.argument(0));
            }
            case "empty" -> new Val.Sequence(List.of());
            case "of" ->
                method.isVarArgs()
                        ? call.nonNull(0)
                        : single(
                                Literal.TRUE,
                                IterationSources.element(
                                        call,
                                        call.adapted(call.argument(0), Type.getArgumentTypes(method)[0], OBJECT)));
            case "ofNullable" ->
                single(
                        call.argument(0).isSet(),
                        IterationSources.element(call, call.argument(0).target()));
            case "concat" -> {
                Val first = IteratorMeanings.take(call, call.argument(0));
                Val second = IteratorMeanings.take(call, call.argument(1));
                yield IterationSources.view(
                        Iterable.class,
                        now -> ComprehensionOperations.concat(
                                IterationSources.runs(now, first), IterationSources.runs(now, second)));
            }
            case "range", "rangeClosed" -> range(call, method);
            default -> throw JdkModelInliner.unsupported(call);
        };
        return IteratorMeanings.open(call, method.getReturnType(), source);
    }

    private static Val range(Call call, Method method) {
        Term from = call.term(0, Sort.INT);
        Term to = Terms.add(call.term(1, Sort.INT), Terms.integer(call.name().equals("range") ? 0 : 1));
        Unreadable refusal = call.refusal("the length of a range must be a small constant or at most n();"
                + " filter IntStream.range(0, n()); a field may be the bound if the next function begins"
                + " with list.get(i)");
        if (method.getDeclaringClass() != IntStream.class) {
            throw refusal;
        }
        return IntervalComprehensions.of(from, to)
                .<Val>map(Val.Sequence::new)
                .orElseGet(() -> IterationSources.view(Iterable.class, new FieldRange(from, to, refusal)));
    }

    /** A method of {@code Collectors}. */
    static Val collector(Call call) {
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.forEach(each -> call.requireModelled(each.isSet(), "a collector is given no null"));
        if (call.name().equals("groupingBy") && arguments.size() == 3) {
            Val factory = call.nonNull(1);
            arguments.set(1, new Val.Opaque(Supplier.class, (Meaning) inner -> newMap(inner, factory)));
        }
        return JdkModelInliner.of(call.with(arguments), CollectorsModel.class);
    }

    /** The model fills the map group by group, and the JDK element by element, so no other code may see it. */
    private static Val newMap(Call call, Val factory) {
        Map<Object, Val> before = new LinkedHashMap<>(call.heap());
        Val map = call.applied(Supplier.class, factory, call.path());
        if (map instanceof Val.Poison
                || (!before.containsKey(map)
                        && call.heap().entrySet().containsAll(before.entrySet())
                        && call.heap().get(map) instanceof Val.Data
                        && SymbolicHeap.keyed(call, map).extent().equals(Literal.FALSE))) {
            return map;
        }
        throw new Unreadable(
                "groupingBy into a map that is not new and empty; pass HashMap::new or TreeMap::new", "groupingBy");
    }

    private static Val single(Term condition, Val element) {
        return new Val.Sequence(List.of(ElementComprehension.of(condition, element)));
    }

    static Val operate(Call call, Method method) {
        return new StreamMeanings(call, method).operate();
    }

    private Val operate() {
        return switch (call.name()) {
            case "boxed", "sequential", "iterator" -> next(source);
            case "filter" ->
                each((inner, result, element) ->
                        List.of(ElementComprehension.of(inner.term(result, Sort.BOOL), element)));
            case "map", "mapToObj", "mapToInt", "mapToLong" ->
                each((inner, result, element) ->
                        List.of(ElementComprehension.of(Literal.TRUE, IterationSources.element(inner, result))));
            case "flatMap", "flatMapToInt" ->
                each((inner, result, element) -> IterationSources.runs(inner, IteratorMeanings.take(inner, result)));
            case "distinct" -> stage((now, runs) -> ComprehensionOperations.distinct(now, runs, isSorted()));
            case "sorted" -> {
                Val comparator = call.arguments().size() == 1 ? Val.Data.NULL : call.nonNull(1);
                yield stage((now, runs) -> ComprehensionOperations.sorted(now, runs, comparator));
            }
            case "limit", "skip" -> {
                Term length = call.term(1, Sort.INT);
                call.require(
                        Terms.le(Terms.integer(0), length),
                        "the length is not negative where " + call.name() + "(…) is called");
                yield stage((now, runs) -> ComprehensionOperations.slice(
                        now,
                        runs,
                        index -> call.name().equals("skip") ? Terms.le(length, index) : Terms.lt(index, length)));
            }
            case "count" ->
                Val.of(ComprehensionOperations.count(call, IterationSources.runs(call, source)), long.class);
            case "toArray" -> {
                if (!method.getReturnType().getComponentType().isPrimitive()) {
                    throw new Unreadable("toArray of objects is not supported; use toList()", "toArray");
                }
                yield SymbolicHeap.allocate(
                        call,
                        SymbolicHeap.keyed(call, new Val.Sequence(IterationSources.runs(call, source)))
                                .from(Datum.Origin.of(method.getReturnType())));
            }
            case "toList" -> new Val.Sequence(IterationSources.runs(call, source));
            case "findAny" ->
                terminal(
                        "findFirst",
                        IterationSources.view(
                                Iterable.class,
                                now -> ComprehensionOperations.unordered(IterationSources.runs(now, source))));
            case "sum" ->
                JdkModelInliner.call(
                        call,
                        StreamModel.class,
                        method.getReturnType() == long.class ? "sumOfLongs" : "sum",
                        List.of(iterable()));
            default -> consume();
        };
    }

    /**
     * Unlike a loop, a stream also notices a change at the element that ends it. The streams that {@code flatMap} opens
     * have no lasting token, and notice a change that is undone.
     */
    private Val consume() {
        Call before = call.apart();
        int refused = call.refusals().mark();
        List<Val.Cell> written = ViewInvalidation.written(call);
        int earlier = written.size();
        Val result = terminal(call.name().replace("forEachOrdered", "forEach"), iterable());
        if (call.refusals().mark() == refused) {
            Map<Object, Val> untouched = new LinkedHashMap<>(call.heap());
            written.subList(earlier, written.size()).forEach(untouched::remove);
            IterationSources.requireUnaffected(before, source, untouched);
        }
        return result;
    }

    private Val iterable() {
        return IterationSources.view(Iterable.class, now -> IterationSources.runs(now, source));
    }

    private interface Replacement {
        List<ElementComprehension> of(Call call, Val result, Val element);
    }

    /** A stage that replaces each element, given what the function of the call makes of it. */
    private Val each(Replacement replacement) {
        Boxing function = new Boxing(method.getParameterTypes()[0], call.nonNull(1));
        return stage((now, runs) -> ComprehensionOperations.flatMap(now, runs, (inner, element) -> {
            Val result = function.apply(inner, List.of(element));
            return result instanceof Val.Poison
                    ? List.of(ElementComprehension.of(Literal.TRUE, Val.Poison.WORD))
                    : replacement.of(inner, result, element);
        }));
    }

    private Val stage(BiFunction<Call, List<ElementComprehension>, List<ElementComprehension>> change) {
        IterationSources.LazyElements elements = now -> {
            List<ElementComprehension> runs = IterationSources.runs(now, source);
            try {
                return runs.stream().anyMatch(run -> run.element() instanceof Val.Poison)
                        ? runs
                        : change.apply(call.in(now.heap()).on(now.path()), runs);
            } catch (Unreadable problem) {
                call.refusals().add(call.site(), problem);
                return List.of(ElementComprehension.of(Literal.TRUE, Val.Poison.WORD));
            }
        };
        return next(IterationSources.view(Iterable.class, isSorted() ? new Sorted(elements) : elements));
    }

    /** The stream that this call returns. */
    private Val next(Val elements) {
        return IteratorMeanings.open(
                call,
                method.getReturnType(),
                isQuantified ? IterationSources.view(Iterable.class, new QuantifiedRange(elements)) : elements);
    }

    /** Whether the result of this stage is {@link Sorted}. */
    private boolean isSorted() {
        return switch (call.name()) {
            case "sorted" -> call.arguments().size() == 1;
            case "filter", "distinct", "limit", "skip" ->
                source instanceof Val.Opaque view && view.content() instanceof Sorted;
            default -> false;
        };
    }

    private Val terminal(String name, Val elements) {
        List<Val> arguments = new ArrayList<>(List.of(elements));
        boolean isOfNumbers = method.getDeclaringClass() != Stream.class;
        for (Class<?> type : method.getParameterTypes()) {
            int i = arguments.size();
            arguments.add(
                    !type.isInterface()
                            ? call.adapted(call.argument(i), Type.getType(type), OBJECT)
                            : isOfNumbers ? new Val.Opaque(type, new Boxing(type, call.nonNull(i))) : call.nonNull(i));
        }
        Val result = JdkModelInliner.call(call, StreamModel.class, name, arguments);
        Class<?> type = method.getReturnType();
        if (!isOfNumbers || type == boolean.class || type == void.class) {
            return result;
        }
        return type.isPrimitive()
                ? call.adapted(result, OBJECT, Type.getType(type))
                : JdkModelInliner.call(
                        call, StreamModel.class, type == OptionalInt.class ? "ofInt" : "ofLong", List.of(result));
    }
}
