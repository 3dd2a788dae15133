package dev.earshot.runtime.identity;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hashes values by their content, and counts the work of a run. It calls no {@code hashCode} or {@code toString} of an
 * author, and sees no name. Frozen, like all of {@link BehaviourHash}.
 */
final class ValueHasher {
    private static final int DEEPEST = 100;

    private final Map<ValueType, List<ValueType>> cases = new HashMap<>();
    private long budget;

    /** Allows this much more work: a unit for each part of a value, and whatever is {@linkplain #spend spent}. */
    void allow(long work) {
        budget = work;
    }

    void spend(long work) {
        budget -= work;
    }

    /** Whether the budget is used up. Values may share parts, so even a small one can have too many to visit. */
    boolean isExhausted() {
        return budget <= 0;
    }

    long of(ValueType type, @Nullable Object value) {
        return of(type, value, 0);
    }

    private long of(ValueType type, @Nullable Object value, int depth) {
        if (value == null || depth > DEEPEST || --budget <= 0) {
            return Long.MIN_VALUE;
        }
        return switch (type.kind()) {
            case BOOLEAN -> (Boolean) value ? 1 : 0;
            case BYTE, SHORT, INT, LONG -> ((Number) value).longValue();
            case CHAR -> (Character) value;
            case FLOAT, DOUBLE -> Double.doubleToLongBits(((Number) value).doubleValue());
            case STRING, BIG_INTEGER -> text(value.toString());
            case VOID -> 0;
            case PID -> ((Pid) value).index();
            case PID_SET -> processes((PidSet) value);
            case ENUM -> ((Enum<?>) value).ordinal();
            case OPTIONAL -> SplitMix64.mix(1, of(type.content(), ((Optional<?>) value).orElse(null), depth + 1));
            case PID_MAP -> list(type.content(), ((PidMap<?>) value).values(), depth);
            case LIST -> list(type.content(), (List<?>) value, depth);
            case MAP -> map(type.arguments(), (Map<?, ?>) value, depth);
            case OPTIONAL_NUMBER, COLLECTION, ARRAY ->
                list(type.content(), Arrays.asList(CompositeValues.of(value)), depth);
            case SET ->
                list(type.content(), Arrays.asList(ContentOrder.sorted(CompositeValues.of(value), false)), depth);
            case RECORD, OBJECT -> record(type, value, depth);
            case SEALED -> alternative(type, value, depth);
            // a UUID or an Instant that is no input counts as 0, as members of earlier releases expect
            case VARIABLE, OTHER ->
                Atom.isSample(value)
                        ? text(value.toString())
                        : isOpaque(ValueKind.of(value.getClass()))
                                ? 0
                                : of(ValueType.of(value.getClass()), value, depth + 1);
        };
    }

    /** Values of these kinds count only where their type is declared. */
    private static boolean isOpaque(ValueKind kind) {
        return kind == ValueKind.OTHER
                || kind == ValueKind.OBJECT
                || kind == ValueKind.OPTIONAL_NUMBER
                || kind.isContainer();
    }

    private long text(String text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = SplitMix64.mix(hash, text.charAt(i));
        }
        budget -= text.length();
        return hash;
    }

    private long processes(PidSet set) {
        long hash = 0;
        for (Pid member : set) {
            hash = SplitMix64.mix(hash, member.index());
            budget--;
        }
        return hash;
    }

    private long list(ValueType type, List<?> elements, int depth) {
        long hash = elements.size();
        for (Object element : elements) {
            hash = SplitMix64.mix(hash, of(type, element, depth + 1));
        }
        return hash;
    }

    /** The order of a map differs between JVMs, so it counts for nothing, not even for where the budget ends. */
    private long map(List<ValueType> types, Map<?, ?> map, int depth) {
        long hash = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            long key = SplitMix64.mix(0, of(types.get(0), entry.getKey(), depth + 1));
            hash += SplitMix64.mix(key, of(types.get(1), entry.getValue(), depth + 1));
        }
        return isExhausted() ? 0 : hash;
    }

    private long record(ValueType type, Object value, int depth) {
        @Nullable
        Object[] parts = value instanceof Record
                ? CompositeValues.of(value)
                : ObjectReflection.of(type.raw()).parts(value);
        List<ValueType.Component> components = type.components();
        long hash = 1;
        for (int i = 0; i < components.size(); i++) {
            hash = SplitMix64.mix(hash, of(components.get(i).type(), parts[i], depth + 1));
        }
        return hash;
    }

    private long alternative(ValueType type, Object value, int depth) {
        List<ValueType> permitted = cases.computeIfAbsent(type, ValueType::permitted);
        for (int i = 0; i < permitted.size(); i++) {
            if (permitted.get(i).raw().isInstance(value)) {
                return SplitMix64.mix(SplitMix64.mix(0, i), of(permitted.get(i), value, depth + 1));
            }
        }
        return 0;
    }
}
