package dev.earshot.cli.options;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.StableValueText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes values as a user types them, and reads them back: {@code 3}, {@code -}, {@code p1}, {@code {0,2}},
 * {@code [1, 2]}, {@code {p0=1}}, {@code tree-set{1, 2}},
 * {@code "text"}, {@code Vote[x=1, ts=0]}. An author's {@code toString} is not used.
 */
@NullMarked
public final class ValueText {
    private static final Pattern WORD = Pattern.compile("[^\\s,=\\[\\]{}\"]+");

    /** Null in place of an {@code Optional}, where {@code -} is the empty one. */
    private static final String NO_OPTIONAL = "null";

    private final String text;
    private final int n;
    private final ComparatorRegistry comparators;
    private int at;
    private int depth;

    private ValueText(String text, int n, ComparatorRegistry comparators) {
        this.comparators = comparators;
        this.text = text;
        this.n = n;
    }

    /** The value of a field of this type. */
    public static String of(@Nullable Object value, Class<?> declared, ComparatorRegistry comparators) {
        return value == null && isOption(ValueKind.of(declared)) ? NO_OPTIONAL : of(value, comparators);
    }

    private static boolean isOption(ValueKind kind) {
        return kind == ValueKind.OPTIONAL || kind == ValueKind.OPTIONAL_NUMBER;
    }

    /** The text of a value. */
    public static String of(@Nullable Object value) {
        return of(value, ComparatorRegistry.STANDARD);
    }

    /** The text of a value whose sorted collections may have these comparators. */
    public static String of(@Nullable Object value, ComparatorRegistry comparators) {
        if (value == null) {
            return "-";
        }
        if (CompositeValues.isComposite(value)) {
            boolean named =
                    CollectionTraits.isOne(value) && !CollectionTraits.of(value).isUsual();
            return (named ? CollectionTraits.of(value).name(comparators) : "")
                    + StableValueText.byParts(value, ", ", part -> of(part, comparators));
        }
        return switch (ValueKind.of(value.getClass())) {
            case ENUM -> ((Enum<?>) value).name();
            case STRING, CHAR -> '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            default -> Atom.of(value.getClass()).isPresent() ? of(Atom.text(value)) : value.toString();
        };
    }

    /**
     * The values in a text that separates them by commas.
     *
     * @throws IllegalArgumentException if it is no such text
     */
    static List<@Nullable Object> parseAll(String text, ValueType type, int n) {
        ValueText reader = new ValueText(text, n, ComparatorRegistry.STANDARD);
        List<@Nullable Object> values = new ArrayList<>();
        do {
            values.add(reader.value(type));
        } while (reader.skip(','));
        reader.require(reader.at == text.length(), "a comma or the end");
        return values;
    }

    /**
     * The value of the type in a group of n; a generic value is an integer, a boolean or a quoted string.
     *
     * @param what names the value in an error, as in {@code the input of p0}
     * @throws InputException if the text denotes none
     */
    public static @Nullable Object parse(
            String text, ValueType type, int n, ComparatorRegistry comparators, String what) {
        ValueText reader = new ValueText(text, n, comparators);
        try {
            Object value = reader.value(type);
            reader.require(text.substring(reader.at).isBlank(), "the end");
            return value;
        } catch (IllegalArgumentException e) {
            throw new InputException(what + " cannot be '" + text + "': " + e.getMessage(), e);
        }
    }

    private @Nullable Object value(ValueType type) {
        require(++depth <= CompositeValues.DEEPEST, "at most " + CompositeValues.DEEPEST + " levels of nesting");
        Object value = byKind(type);
        depth--;
        return value;
    }

    private @Nullable Object byKind(ValueType type) {
        int before = at;
        if (!type.raw().isPrimitive() && word().equals("-")) {
            return isOption(type.kind()) ? CompositeValues.make(type, new Object[0]) : null;
        }
        at = before;
        if (isOption(type.kind()) && word().equals(NO_OPTIONAL)) {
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
            case OPTIONAL, OPTIONAL_NUMBER -> CompositeValues.make(type, new Object[] {present(type.content())});
            case LIST, SET, MAP, COLLECTION, ARRAY -> container(type);
            case PID_MAP -> map(type);
            case ENUM, RECORD, OBJECT -> named(List.of(type));
            case SEALED -> named(type.alternatives());
            case VOID -> oneOf(List.of("-"));
            case OTHER -> {
                var textual = Atom.of(type.raw());
                if (textual.isPresent()) {
                    yield textual.get().parse(string());
                }
                if (!type.raw().isAssignableFrom(Integer.class)) {
                    throw new IllegalArgumentException("values of " + type + " cannot be read from text");
                }
                yield integer(ValueKind.INT);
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
        return isFlag ? Boolean.valueOf(oneOf(List.of("false", "true"))) : integer(ValueKind.INT);
    }

    private Object present(ValueType type) {
        Object value = value(type);
        require(value != null, "a value instead of -");
        return Objects.requireNonNull(value);
    }

    private Object integer(ValueKind kind) {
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

    private Object container(ValueType type) {
        String form = type.kind() == ValueKind.ARRAY ? "" : word();
        boolean isSet =
                type.kind() == ValueKind.SET || (type.kind() == ValueKind.COLLECTION && text.startsWith("{", at));
        String brackets = isSet || type.kind() == ValueKind.MAP ? "{}" : "[]";
        require(skip(brackets.charAt(0)), brackets.substring(0, 1));
        List<@Nullable Object> parts = new ArrayList<>();
        while (!skip(brackets.charAt(1))) {
            require(parts.isEmpty() || skip(','), "a comma or " + brackets.charAt(1));
            parts.add(value(type.content()));
            if (type.kind() == ValueKind.MAP) {
                require(skip('='), "=");
                parts.add(value(type.arguments().get(1)));
            }
        }
        if (type.kind() == ValueKind.ARRAY) {
            return CompositeValues.make(type, parts.toArray());
        }
        return (form.isEmpty() ? CollectionTraits.defaultOf(type, isSet) : CollectionTraits.named(form, comparators))
                .makeExactly(type, parts.toArray());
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
            if (type.kind() == ValueKind.RECORD || type.kind() == ValueKind.OBJECT) {
                names.add(type.raw().getSimpleName());
                readers.add(() -> record(type));
            }
            for (Enum<?> constant : type.kind() == ValueKind.ENUM ? type.constants() : List.<Enum<?>>of()) {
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
        return CompositeValues.make(type, parts);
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
