package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.StreamModel;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which calls iterate. Their meanings are loaded only when code uses them. */
public final class LoopAndCollectionReader implements Loop.Iteration {
    /** Bounds the work on nested loops. */
    private static final int MOST_ITERATIONS = 5_000;

    final List<Val.Cell> written = new ArrayList<>();

    private @Nullable CollectionOwnership ownership;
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

    public CollectionOwnership ownership() {
        if (ownership == null) {
            ownership = new CollectionOwnership();
        }
        return ownership;
    }

    @Override
    public Val construct(Call call, Class<?> type) {
        if (ClassFiles.isHelper(type)) {
            return UserClassObjects.allocate(call, type, call.arguments());
        }
        return type.isArray() ? ArrayMeanings.allocate(call, type) : CollectionMeanings.construct(call, type);
    }

    @Override
    public Val access(Call call) {
        return ArrayMeanings.access(call);
    }

    @Override
    public Val access(Call call, Field field) {
        if (call.arguments().size() == 1) {
            return UserClassObjects.get(call, call.argument(0), field);
        }
        UserClassObjects.set(call, call.nonNull(0), field, call.argument(1), Literal.TRUE);
        return Val.Poison.WORD;
    }

    @Override
    public Val snapshot(Call call, Val value) {
        return value.isReference() || value instanceof Val.Sequence || value instanceof Val.Opaque
                ? SymbolicHeap.snapshot(call, value)
                : value;
    }

    @Override
    public Optional<Meaning> meaning(Call call, Method named) {
        return Optional.ofNullable(Modifier.isStatic(named.getModifiers()) ? ofClass(named) : ofObject(call, named));
    }

    private static @Nullable Meaning ofClass(Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (owner.isEnum() && method.getName().equals("values") && method.getParameterCount() == 0) {
            return call -> ArrayMeanings.constantsOf(call, owner);
        }
        if (owner == System.class && method.getName().equals("arraycopy")) {
            return ArrayMeanings::copyInto;
        }
        if (!owner.getName().startsWith("java.util.")
                || owner.getSimpleName().matches("Optional.*|Objects|Comparator")) {
            return null;
        }
        if (owner == Collectors.class) {
            return StreamMeanings::collector;
        }
        if (owner.getPackage().equals(Stream.class.getPackage())) {
            return call -> StreamMeanings.create(call, method);
        }
        return switch (owner.getSimpleName().concat(".").concat(method.getName())) {
            case "Collections.min", "Collections.max" -> LoopAndCollectionReader::extreme;
            case "Entry.comparingByKey",
                    "Entry.comparingByValue",
                    "Function.identity",
                    "Predicate.not",
                    "BinaryOperator.minBy",
                    "BinaryOperator.maxBy" -> call -> JdkModelInliner.of(call, CollectionsModel.class);
            case "Collections.frequency" ->
                call -> JdkModelInliner.call(call, "frequency", call.nonNull(0), call.argument(1));
            default -> CollectionMeanings.ofClass(method);
        };
    }

    private static Val extreme(Call call) {
        Val order = call.arguments().size() == 1 ? Val.Data.NULL : call.argument(1);
        return SetAndMapMeanings.present(call, JdkModelInliner.call(call, call.name(), call.nonNull(0), order));
    }

    private static @Nullable Meaning ofObject(Call asked, Method method) {
        Val receiver = asked.argument(0);
        if (receiver instanceof Val.Opaque opaque) {
            if (opaque.content() instanceof Meaning function) {
                return function;
            }
            if (BaseStream.class.isAssignableFrom(opaque.type())) {
                return call -> StreamMeanings.operate(call, method);
            }
            if (Iterator.class.isAssignableFrom(opaque.type())) {
                return IteratorMeanings::operate;
            }
        }
        Datum datum = receiver.datum();
        if (datum instanceof Datum.Table && method.getName().equals("values")) {
            return call -> new Val.Sequence(IterationSources.runs(call, receiver));
        }
        if (receiver instanceof Val.Mailbox
                || datum instanceof Datum.Members
                || (datum instanceof Datum.Maybe && method.getDeclaringClass() == Optional.class)) {
            return traversal(method);
        }
        boolean isContainer = receiver.isReference()
                || receiver instanceof Val.Sequence
                || receiver instanceof Val.Opaque
                || datum instanceof Datum.Keyed
                || (datum instanceof Datum.Product entry && entry.type() == Map.Entry.class);
        return isContainer && !Casts.isHelper(receiver) ? call -> CollectionMeanings.operate(call, method) : null;
    }

    /** The methods by which anything is traversed; null for others. */
    static @Nullable Meaning traversal(Method method) {
        return switch (method.getName()) {
            case "iterator", "spliterator", "stream" ->
                call -> IteratorMeanings.open(call, method.getReturnType(), call.argument(0));
            case "forEach" ->
                call -> JdkModelInliner.of(
                        call,
                        method.getParameterTypes()[0] == Consumer.class ? StreamModel.class : CollectionsModel.class);
            default -> null;
        };
    }
}
