package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.StableValueText;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.StateFields;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Messages and fields as short text of one line. */
final class ValueFormatter {
    private static final int DEEPEST = 12;

    /** The fields of a record, if the compiler wrote its {@code toString} and they can be read. */
    private static final ClassValue<Optional<List<Field>>> PARTS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            try {
                if (!type.isRecord()
                        || !Modifier.isFinal(type.getMethod("toString").getModifiers())) {
                    return Optional.empty();
                }
                List<Field> parts = new ArrayList<>();
                for (RecordComponent component : type.getRecordComponents()) {
                    parts.add(type.getDeclaredField(component.getName()));
                }
                return parts.stream().allMatch(Field::trySetAccessible) ? Optional.of(parts) : Optional.empty();
            } catch (ReflectiveOperationException e) {
                return Optional.empty();
            }
        }
    };

    private ValueFormatter() {}

    /** A record is {@code (x=1 ts=0)}, after its name if it is one of several kinds. */
    static String text(@Nullable Object value) {
        return printable(text(value, 0));
    }

    private static String text(@Nullable Object value, int depth) {
        if (value == null || depth > DEEPEST) {
            return value == null ? "-" : "…";
        }
        if (value instanceof Optional<?> option) {
            return text(option.orElse(null), depth + 1);
        }
        if (value instanceof PidMap<?> map) {
            StringJoiner all = new StringJoiner(",", "[", "]");
            map.values().forEach(each -> all.add(text(each, depth + 1)));
            return all.toString();
        }
        if (CollectionTraits.isOne(value) || value.getClass().isArray()) {
            return StableValueText.byParts(value, ",", part -> text(part, depth + 1));
        }
        return PARTS.get(value.getClass())
                .map(parts -> record(value, parts, depth))
                .orElseGet(() -> StateFields.show(value));
    }

    private static String record(Object value, List<Field> parts, int depth) {
        String name = value.getClass().getSimpleName();
        boolean isKind = Arrays.stream(value.getClass().getInterfaces())
                .anyMatch(type -> type != Comparable.class && type != Serializable.class);
        StringJoiner all = new StringJoiner(" ", isKind ? name + "(" : "(", ")").setEmptyValue(name);
        try {
            for (Field part : parts) {
                all.add(part.getName() + "=" + text(part.get(value), depth + 1));
            }
        } catch (IllegalAccessException e) {
            return StateFields.show(value);
        }
        return all.toString();
    }

    /** Characters that would move a cursor, reorder a line or break a document are written as in Java. */
    static String printable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int c = text.codePointAt(i);
            i += Character.charCount(c);
            if (isUnprintable(c)) {
                for (char unit : Character.toChars(c)) {
                    out.append(unit == '\n' ? "\\n" : "\\u%04x".formatted((int) unit));
                }
            } else {
                out.appendCodePoint(c);
            }
        }
        return out.toString();
    }

    private static boolean isUnprintable(int c) {
        int type = Character.getType(c);
        return type == Character.CONTROL
                || type == Character.SURROGATE
                || (c >= 0x2028 && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069)
                || (c & 0xfffe) == 0xfffe;
    }

    /** The indices of the values that differ from those before; without those, of all but the empty and false ones. */
    static List<Integer> changed(@Nullable List<Object> before, List<Object> now) {
        List<Integer> changed = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            Object value = now.get(i);
            boolean unset = value == null
                    || (value instanceof Boolean flag && !flag)
                    || (value instanceof Optional<?> it && it.isEmpty())
                    || ((CollectionTraits.isOne(value) || ValueKind.of(value.getClass()) == ValueKind.OPTIONAL_NUMBER)
                            && CompositeValues.of(value).length == 0);
            if (before == null ? !unset : differ(before.get(i), value)) {
                changed.add(i);
            }
        }
        return changed;
    }

    @SuppressWarnings("ReferenceEquality") // most fields keep their object, which saves printing them
    static boolean differ(@Nullable Object before, @Nullable Object now) {
        return before != now && (Content.differ(before, now) || !text(before).equals(text(now)));
    }
}
