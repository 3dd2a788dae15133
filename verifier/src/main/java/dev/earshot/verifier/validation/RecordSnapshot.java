package dev.earshot.verifier.validation;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A record by its class and its components. What the code made is compared with what was read in this form, so that
 * neither the author's constructor nor the author's {@code equals} can make two different records agree.
 */
@NullMarked
record RecordSnapshot(Class<?> type, List<@Nullable Object> parts) {
    /** The value with an image in place of each record. */
    static @Nullable Object of(@Nullable Object value) {
        // the commonest values first: a failing test for an interface is slow
        if (value instanceof Integer || value instanceof Boolean) {
            return value;
        }
        if (value instanceof Optional<?> option) {
            return option.map(RecordSnapshot::of);
        }
        if (value != null && isNumberOption(value.getClass())) {
            return new RecordSnapshot(value.getClass(), Collections.singletonList(component(value, 0)));
        }
        if (value instanceof PidMap<?> map) {
            return PidMap.of(map.values().size(), q -> of(map.get(q)));
        }
        if (value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || (value != null && value.getClass().isArray())) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (Object part : CompositeValues.of(value)) {
                parts.add(of(part));
            }
            return ofParts(Datum.Origin.of(value.getClass()).family(), parts);
        }
        if (value == null
                || !(value instanceof Record || ValueKind.of(value.getClass()) == ValueKind.OBJECT)
                || value instanceof RecordSnapshot) {
            return value;
        }
        List<@Nullable Object> parts = new ArrayList<>();
        for (Object part : CompositeValues.of(value)) {
            parts.add(of(part));
        }
        return new RecordSnapshot(value.getClass(), parts);
    }

    /** A set, a map of keys and values in turn, or else a list. */
    static Object ofParts(Class<?> family, List<@Nullable Object> parts) {
        if (family != Map.class) {
            return family == Set.class ? new HashSet<>(parts) : parts;
        }
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
            map.put(parts.get(i), parts.get(i + 1));
        }
        return map;
    }

    /** To the logic, {@code OptionalInt} and {@code OptionalLong} are records of a number or null. */
    static boolean isNumberOption(Class<?> type) {
        return ValueKind.of(type) == ValueKind.OPTIONAL_NUMBER;
    }

    static Class<?> declared(Class<?> type, int index) {
        if (isNumberOption(type)) {
            return Number.class;
        }
        return type.isRecord()
                ? RecordReflection.of(type).erasure(index)
                : ObjectReflection.of(type).fields().get(index).getType();
    }

    static @Nullable Object component(Object whole, int index) {
        if (whole instanceof Record) {
            return RecordReflection.of(whole.getClass()).get(whole, index);
        }
        Object[] parts = CompositeValues.of(whole);
        return index < parts.length ? parts[index] : null;
    }

    @Override
    public String toString() {
        if (isNumberOption(type)) {
            return type.getSimpleName() + parts;
        }
        StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "[", "]");
        for (int i = 0; i < parts.size(); i++) {
            text.add(CompositeValues.name(type, i) + "=" + parts.get(i));
        }
        return text.toString();
    }
}
