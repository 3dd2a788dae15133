package dev.earshot.verifier.prove.cache;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result of a task as text, and reads it back. A result is a record of numbers, truth values, strings, enum
 * constants, and of lists, maps, optionals and records of these. The text names no class: the reader says what it
 * expects. Each value is a line, and a string has its length before it.
 */
@NullMarked
final class RecordCodec {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private final String text;
    private int at;

    private RecordCodec(String text) {
        this.text = text;
    }

    /** The values of the record's components. */
    static List<@Nullable Object> components(Record record) {
        List<@Nullable Object> values = new ArrayList<>();
        try {
            for (Field field : FIELDS.get(record.getClass())) {
                values.add(field.get(record));
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError("an accessible field is not accessible", e);
        }
        return values;
    }

    static String write(Record record) {
        StringBuilder text = new StringBuilder();
        write(record, text);
        return text.toString();
    }

    private static void write(@Nullable Object value, StringBuilder text) {
        if (value instanceof Record record) {
            components(record).forEach(each -> write(each, text));
        } else if (value instanceof Optional<?> optional) {
            write(optional.stream().toList(), text);
        } else if (value instanceof List<?> list) {
            write(list.size(), text);
            list.forEach(each -> write(each, text));
        } else if (value instanceof Map<?, ?> map) {
            write(map.size(), text);
            map.forEach((key, each) -> {
                write(key, text);
                write(each, text);
            });
        } else if (value instanceof String string) {
            text.append(string.length()).append('\n').append(string).append('\n');
        } else if (value instanceof Enum<?> constant) {
            write(constant.ordinal(), text);
        } else if (value instanceof Integer || value instanceof Long || value instanceof Boolean) {
            text.append(value).append('\n');
        } else {
            throw new AssertionError("a result cannot hold " + value);
        }
    }

    /** Empty if the text is not one of such a record. */
    static <R extends Record> Optional<R> read(Class<R> type, String text) {
        RecordCodec reader = new RecordCodec(text);
        try {
            R record = type.cast(reader.value(type));
            return write(record).equals(text) ? Optional.of(record) : Optional.empty();
        } catch (ReflectiveOperationException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private String line() {
        return upTo(text.indexOf('\n', at));
    }

    private String upTo(int end) {
        String part = text.substring(at, end);
        at = end + 1;
        return part;
    }

    private Object value(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            return several(generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            RecordComponent[] components = plain.getRecordComponents();
            Class<?>[] types = new Class<?>[components.length];
            Object[] values = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = value(components[i].getGenericType());
            }
            Constructor<?> constructor = plain.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        }
        String line = line();
        if (plain == boolean.class) {
            return Boolean.valueOf(line);
        }
        if (plain == long.class || plain == Long.class) {
            return Long.valueOf(line);
        }
        int number = Integer.parseInt(line);
        if (plain == String.class) {
            return upTo(at + number);
        }
        return plain.isEnum() ? plain.getEnumConstants()[number] : number;
    }

    private Object several(Type container, Type[] arguments) throws ReflectiveOperationException {
        int size = Integer.parseInt(line());
        if (container == Map.class) {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (int i = 0; i < size; i++) {
                map.put(value(arguments[0]), value(arguments[1]));
            }
            return map;
        }
        List<Object> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(value(arguments[0]));
        }
        return container == Optional.class ? list.stream().findFirst() : List.copyOf(list);
    }
}
