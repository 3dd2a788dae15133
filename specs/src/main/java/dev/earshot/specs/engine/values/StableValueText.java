package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Values as text that shows no address of an object, and no order that differs between JVMs. */
public final class StableValueText {
    /** Whether a record or a helper object is better shown by its parts than by its {@code toString}. */
    private static final ClassValue<Boolean> BY_PARTS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                Method text = type.getMethod("toString");
                // the method that the compiler writes is final
                return type.isRecord()
                        ? Modifier.isFinal(text.getModifiers())
                                && ValueType.of(type).isMutable()
                        : text.getDeclaringClass() == Object.class;
            } catch (NoSuchMethodException e) {
                throw new LinkageError("every class has toString", e);
            }
        }
    };

    private StableValueText() {}

    /** Whether the value is shown by its parts, as in {@code [1, 2]}, {@code {p0=1}} and {@code Tally[yes=1]}. */
    public static boolean isShownByParts(Object value) {
        ValueKind kind = ValueKind.of(value.getClass());
        return CompositeValues.isComposite(value)
                && ((kind != ValueKind.RECORD && kind != ValueKind.OBJECT) || BY_PARTS.get(value.getClass()));
    }

    /**
     * Shows a collection, a map, an array, an option, a record or a helper by its parts, whatever its {@code toString}
     * says.
     */
    public static String byParts(Object value, String comma, Function<@Nullable Object, String> part) {
        ValueKind kind = ValueKind.of(value.getClass());
        @Nullable Object[] parts = CompositeValues.of(value);
        if (kind == ValueKind.OPTIONAL || kind == ValueKind.OPTIONAL_NUMBER) {
            return part.apply(parts.length == 0 ? null : parts[0]);
        }
        if (kind == ValueKind.RECORD || kind == ValueKind.OBJECT) {

            return IntStream.range(0, parts.length)
                    .mapToObj(i -> CompositeValues.name(value.getClass(), i) + "=" + part.apply(parts[i]))
                    .collect(Collectors.joining(comma, value.getClass().getSimpleName() + "[", "]"));
        }
        boolean isMap = value instanceof Map<?, ?>;
        StringJoiner text = isMap || value instanceof Set<?>
                ? new StringJoiner(comma, "{", "}")
                : new StringJoiner(comma, "[", "]");
        for (int i = 0; i < parts.length; i += isMap ? 2 : 1) {
            text.add(part.apply(parts[i]) + (isMap ? "=" + part.apply(parts[i + 1]) : ""));
        }
        return text.toString();
    }
}
