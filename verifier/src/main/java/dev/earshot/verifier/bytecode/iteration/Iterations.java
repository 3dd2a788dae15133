package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.CollectorsModel;
import dev.earshot.verifier.bytecode.models.StreamModel;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.transition.Datum;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Tells which calls iterate. Their meanings are loaded only when code uses them. */
public final class Iterations implements Loop.Iteration {
    /** Bounds the work on nested loops. */
    private static final int MOST_ITERATIONS = 5_000;

    private int depth;
    private int iterations;

    @Override
    public Map<FlowNode, Loop.Way> read(Loop loop) {
        iterations = depth++ == 0 ? 0 : iterations;
        try {
            return new LoopReader(loop, () -> {
                        loop.context().machine().checkpoint.run();
                        if (iterations++ > MOST_ITERATIONS) {
                            throw new Unreadable("nested loops with more than " + MOST_ITERATIONS
                                    + " iterations; use smaller constants");
                        }
                    })
                    .read();
        } finally {
            depth--;
        }
    }

    @Override
    public Optional<Meaning> meaning(Call call, Method named) {
        return Optional.ofNullable(
                Modifier.isStatic(named.getModifiers()) ? ofClass(call, named) : ofObject(call, named));
    }

    private static @Nullable Meaning ofClass(Call asked, Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (!owner.getName().startsWith("java.util.")) {
            return null;
        }
        if (owner == Collectors.class) {
            return call -> Models.of(call, CollectorsModel.class);
        }
        if (owner == Stream.class
                || owner == IntStream.class
                || owner == LongStream.class
                || owner == StreamSupport.class) {
            return call -> Streams.create(call, method);
        }
        return switch (owner.getSimpleName().concat(".").concat(method.getName())) {
            case "Collections.min",
                    "Collections.max",
                    "Collections.disjoint",
                    "Entry.comparingByKey",
                    "Entry.comparingByValue",
                    "Function.identity",
                    "Predicate.not",
                    "BinaryOperator.minBy",
                    "BinaryOperator.maxBy" -> call -> Models.of(call, CollectionsModel.class);
            case "Collections.frequency" -> call -> Models.call(call, "frequency", call.nonNull(0), call.argument(1));
            default -> owner == Objects.class || owner == Optional.class ? null : Containers.meaning(asked, method);
        };
    }

    private static @Nullable Meaning ofObject(Call asked, Method method) {
        Val receiver = asked.argument(0);
        if (receiver instanceof Val.Opaque opaque) {
            if (opaque.content() instanceof Streams.Boxing function) {
                return call -> function.apply(
                        call, call.arguments().subList(1, call.arguments().size()));
            }
            if (BaseStream.class.isAssignableFrom(opaque.type())) {
                return call -> Streams.operate(call, method);
            }
            if (Iterator.class.isAssignableFrom(opaque.type())) {
                return Cursors::operate;
            }
        }
        Datum datum = receiver instanceof Val.Data data ? data.datum() : null;
        if (datum instanceof Datum.Table && method.getName().equals("values")) {
            return call -> new Val.Sequence(Sources.runs(call, receiver));
        }
        if (receiver instanceof Val.Mailbox
                || datum instanceof Datum.Members
                || (datum instanceof Datum.Maybe && method.getDeclaringClass() == Optional.class)) {
            return traversal(method);
        }
        Class<?> owner = method.getDeclaringClass();
        return owner == Iterable.class || owner.getPackageName().equals("java.util")
                ? Containers.meaning(asked, method)
                : null;
    }

    /** The methods by which anything is traversed; null for others. */
    static @Nullable Meaning traversal(Method method) {
        return switch (method.getName()) {
            case "iterator", "spliterator", "stream" ->
                call -> Cursors.open(call, method.getReturnType(), call.argument(0));
            case "forEach" ->
                call -> Models.of(
                        call,
                        method.getParameterTypes()[0] == Consumer.class ? StreamModel.class : CollectionsModel.class);
            default -> null;
        };
    }
}
