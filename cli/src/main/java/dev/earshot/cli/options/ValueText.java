package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.types.Kind;
import dev.earshot.specs.types.RecordClass;
import dev.earshot.specs.types.ValueType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes values as a user types them, and reads them back: {@code 3}, {@code -}, {@code p1}, {@code {0,2}},
 * {@code [1, 2]}, {@code "text"}, {@code Vote[x=1, ts=0]}. An author's {@code toString} is not used.
 */
final class ValueText {
    private static final Pattern WORD = Pattern.compile("[^\\s,=\\[\\]{}\"]+");

    /** Null in place of an {@code Optional}, where {@code -} is the empty one. */
    private static final String NO_OPTIONAL = "null";

    private final String text;
    private final int n;
    private int at;

    private ValueText(String text, int n) {
        this.text = text;
        this.n = n;
    }

    /** The value of a field of this type. */
    static String of(@Nullable Object value, Class<?> declared) {
        return value == null && declared == Optional.class ? NO_OPTIONAL : of(value);
    }

    static String of(@Nullable Object value) {
        if (value == null) {
            return "-";
        }
        if (value instanceof List<?> items) {
            return items.stream().map(ValueText::of).collect(Collectors.joining(", ", "[", "]"));
        }
        return switch (Kind.of(value.getClass())) {
            case OPTIONAL -> of(((Optional<?>) value).orElse(null));
            case PID_MAP -> of(((PidMap<?>) value).values());
            case ENUM -> ((Enum<?>) value).name();
            case STRING, CHAR -> '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            case RECORD -> {
                RecordClass type = RecordClass.of(value.getClass());
                yield IntStream.range(0, type.size())
                        .mapToObj(i -> type.name(i) + "=" + of(type.get(value, i)))
                        .collect(Collectors.joining(", ", value.getClass().getSimpleName() + "[", "]"));
            }
            default -> value.toString();
        };
    }

    /**
     * The value of the type in a group of n; a generic value is an integer, a boolean or a quoted string.
     *
     * @param what names the value in an error, as in {@code the input of p0}
     * @throws InputException if the text denotes none
     */
    static @Nullable Object parse(String text, ValueType type, int n, String what) {
        ValueText reader = new ValueText(text, n);
        try {
            Object value = reader.value(type);
            reader.require(text.substring(reader.at).isBlank(), "the end");
            return value;
        } catch (IllegalArgumentException e) {
            throw new InputException(what + " cannot be '" + text + "': " + e.getMessage(), e);
        }
    }

    private @Nullable Object value(ValueType type) {
        int before = at;
        if (!type.raw().isPrimitive() && word().equals("-")) {
            return type.kind() == Kind.OPTIONAL ? Optional.empty() : null;
        }
        at = before;
        if (type.kind() == Kind.OPTIONAL && word().equals(NO_OPTIONAL)) {
            return null;
        }
        at = before;
        return switch (type.kind()) {
            case BOOLEAN -> Boolean.valueOf(oneOf(List.of("false", "true")));
            case BYTE, SHORT, INT, LONG, BIG_INTEGER -> integer(type.kind());
            case VARIABLE -> generic();
            case FLOAT -> Float.valueOf(real());
            case DOUBLE -> Double.valueOf(real());
            case STRING -> string();
            case CHAR -> character();
            case PID -> pid();
            case PID_SET -> PidSet.of(items('{', '}', this::pid).toArray(Pid[]::new));
            case OPTIONAL -> Optional.of(present(type.content()));
            case LIST -> items('[', ']', () -> present(type.content()));
            case PID_MAP -> map(type);
            case ENUM, RECORD -> named(List.of(type));
            case SEALED -> named(type.alternatives());
            case VOID -> oneOf(List.of("-"));
            case OPTIONAL_NUMBER, SET, COLLECTION, ARRAY, OBJECT, MAP, OTHER -> {
                if (!type.raw().isAssignableFrom(Integer.class)) {
                    throw new IllegalArgumentException("values of " + type + " cannot be read from text");
                }
                yield integer(Kind.INT);
            }
        };
    }

    /** The kinds that a trace may have in its place. */
    private Object generic() {
        skipBlanks();
        if (text.startsWith("\"", at)) {
            return string();
        }
        boolean isFlag = text.startsWith("true", at) || text.startsWith("false", at);
        return isFlag ? Boolean.valueOf(oneOf(List.of("false", "true"))) : integer(Kind.INT);
    }

    private Object present(ValueType type) {
        Object value = value(type);
        require(value != null, "a value instead of -");
        return Objects.requireNonNull(value);
    }

    private Object integer(Kind kind) {
        String word = word();
        require(word.matches("-?[0-9]+"), "an integer");
        try {
            return kind.integer(new BigInteger(word));
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(word + " is too large for its type", e);
        }
    }

    private String real() {
        String word = word();
        require(word.matches("NaN|-?(Infinity|[0-9]+(\\.[0-9]*)?([eE]-?[0-9]+)?)"), "a number");
        return word;
    }

    private Character character() {
        String one = string();
        require(one.length() == 1, "one character");
        return one.charAt(0);
    }

    private String string() {
        if (!skip('"')) {
            return word();
        }
        StringBuilder content = new StringBuilder();
        for (; at < text.length() && text.charAt(at) != '"'; at++) {
            at += text.charAt(at) == '\\' && at + 1 < text.length() ? 1 : 0;
            content.append(text.charAt(at));
        }
        require(skip('"'), "a closing quotation mark");
        return content.toString();
    }

    private Pid pid() {
        String index = word().replaceFirst("^p", "");
        require(index.matches("[0-9]{1,3}") && Integer.parseInt(index) < n, "one of p0 to p" + (n - 1));
        return Pid.of(Integer.parseInt(index));
    }

    private Object map(ValueType type) {
        List<Object> values = items('[', ']', () -> present(type.content()));
        require(values.size() == n, "a value for each of " + n + " processes");
        return PidMap.of(n, p -> values.get(p.index()));
    }

    /** A constant or a record of one of these types. */
    private Object named(List<ValueType> types) {
        List<String> names = new ArrayList<>();
        List<Supplier<Object>> readers = new ArrayList<>();
        for (ValueType type : types) {
            if (type.kind() == Kind.RECORD) {
                names.add(type.raw().getSimpleName());
                readers.add(() -> record(type));
            }
            for (Enum<?> constant : type.kind() == Kind.ENUM ? type.constants() : List.<Enum<?>>of()) {
                names.add(constant.name());
                readers.add(() -> constant);
            }
        }
        return readers.get(names.indexOf(oneOf(names))).get();
    }

    private Object record(ValueType type) {
        require(skip('['), "[");
        @Nullable Object[] parts = new Object[type.components().size()];
        for (int i = 0; i < parts.length; i++) {
            ValueType.Component component = type.components().get(i);
            require(i == 0 || skip(','), "a comma and " + component.name());
            int before = at;
            if (!word().equals(component.name()) || !skip('=')) {
                at = before;
            }
            parts[i] = value(component.type());
        }
        require(skip(']'), "]");
        try {
            return RecordClass.of(type.raw()).make(parts);
        } catch (RecordClass.Rejected e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private <T> List<T> items(char open, char close, Supplier<T> item) {
        require(skip(open), String.valueOf(open));
        List<T> items = new ArrayList<>();
        while (!skip(close)) {
            require(items.isEmpty() || skip(','), "a comma or " + close);
            items.add(item.get());
        }
        return List.copyOf(items);
    }

    private String oneOf(List<String> words) {
        String word = word();
        require(words.contains(word), String.join(" or ", words));
        return word;
    }

    /** The next word; empty if something else comes. */
    private String word() {
        skipBlanks();
        Matcher word = WORD.matcher(text).region(at, text.length());
        if (!word.lookingAt()) {
            return "";
        }
        at = word.end();
        return word.group();
    }

    private boolean skip(char sign) {
        skipBlanks();
        boolean isNext = at < text.length() && text.charAt(at) == sign;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private void require(boolean met, String expected) {
        if (!met) {
            throw new IllegalArgumentException("expected " + expected + " near character " + Math.max(1, at));
        }
    }
}
