package dev.earshot.specs.lockstep;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.StringLikeType;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The inputs of an algorithm as text and as small sets of values. A generic value type is taken to be integers. */
public final class Inputs {
    private final Class<?> type;
    private final Type declared;
    private final ValueType resolved;

    private Inputs(ValueType resolved, Type declared) {
        this.type = resolved.raw();
        this.declared = declared;
        this.resolved = resolved;
    }

    /** The inputs of a process class: the first type argument of {@link RoundProcess}. */
    static Inputs of(Class<?> process) {
        ValueType input = TypeResolver.of(process).input();
        return input.kind() == ValueKind.VARIABLE
                ? new Inputs(ValueType.of(Integer.class), Integer.class)
                : new Inputs(
                        input, TypeArguments.of(process).get(RoundProcess.class.getTypeParameters()[0]));
    }

    /** The type of an input. */
    public Class<?> type() {
        return type;
    }

    /** The type of an input with its type arguments. */
    public Type declared() {
        return declared;
    }

    /** Whether inputs can be generated. */
    public boolean isKnown() {
        // a constructor may reject the first values, or leave a null in them
        return IntStream.rangeClosed(1, 3).anyMatch(this::hasDomain);
    }

    private boolean hasDomain(int count) {
        try {
            return !domain(count, 1).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether inputs can be read from text. */
    public boolean isReadable() {
        return resolved.kind().isInteger()
                || type == Boolean.class
                || type == String.class
                || StringLikeType.of(type).isPresent()
                || type == Void.class
                || type.isEnum();
    }

    /** What an input looks like, for messages. */
    public String description() {
        if (type == Boolean.class) {
            return "true or false";
        }
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name())
                    .collect(Collectors.joining(" or "));
        }
        if (type == Short.class || type == Byte.class) {
            return "an integer of type " + type.getSimpleName();
        }
        if (resolved.kind().isInteger()) {
            return "an integer";
        }
        return type == Void.class ? "nothing (-)" : "a " + type.getSimpleName();
    }

    /**
     * The input that the text denotes.
     *
     * @throws IllegalArgumentException if it denotes none
     */
    public Object parse(String text) {
        try {
            if (resolved.kind().isInteger()) {
                return resolved.kind().integer(new BigInteger(text));
            }
        } catch (NumberFormatException | ArithmeticException e) {
            throw unreadable(text);
        }
        if (type == Boolean.class && (text.equals("true") || text.equals("false"))) {
            return Boolean.valueOf(text);
        }
        if (type == String.class) {
            return text;
        }
        if (type == Void.class && text.equals("-")) {
            return null;
        }
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(text)) {
                    return constant;
                }
            }
        }
        return StringLikeType.of(type).orElseThrow(() -> unreadable(text)).parse(text);
    }

    private IllegalArgumentException unreadable(String text) {
        return new IllegalArgumentException("input \"" + text + "\" is not " + description());
    }

    /** The domain of an input type that names no processes. */
    public List<Object> domain(int count) {
        return domain(count, 1);
    }

    /**
     * The first {@code count} values of the input type, fewer where it has fewer: 0, 1, … for integers. For an enum
     * these are all constants. For a record or an option they are all values that can be built from such values and the
     * n processes.
     *
     * @throws IllegalArgumentException if {@code count < 1}, or values of the type cannot be generated
     */
    public List<Object> domain(int count, int n) {
        if (count < 1) {
            throw new IllegalArgumentException(count + " input values asked for; at least 1");
        }
        if (type == Boolean.class) {
            return List.<Object>of(false, true).subList(0, Math.min(count, 2));
        }
        if (type == Void.class) {
            return Collections.singletonList(null);
        }
        if (type == String.class) {
            return IntStream.range(0, count).mapToObj(i -> (Object) ("v" + i)).toList();
        }
        return Domains.ofInputs(resolved, count, n);
    }

    /**
     * Refuses an input that proofs exclude.
     *
     * @throws IllegalArgumentException if it is null, unless inputs are {@code Void}, or one of its records holds null
     */
    public void requireNoNull(Object input) {
        if (input == null && type != Void.class) {
            throw new IllegalArgumentException("an input is missing; the claims do not cover such runs");
        }
        if (Content.holdsNull(input)) {
            throw new IllegalArgumentException("the input " + StateFields.show(input)
                    + " holds null; the claims do not cover such runs, so use an Optional");
        }
    }
}
