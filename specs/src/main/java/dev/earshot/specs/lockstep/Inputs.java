package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ValueCopier;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The inputs of an algorithm as text and as small sets of values. A generic value type is taken to be integers. */
public final class Inputs {
    private static final int LONGEST_SHOWN = 200;

    private final Class<?> type;
    private final ValueType resolved;
    /** The type with its type variables open. */
    private final ValueType declared;

    private Inputs(ValueType declared) {
        this.declared = declared;
        this.resolved = declared.kind() == ValueKind.VARIABLE ? ValueType.of(Integer.class) : declared;
        this.type = resolved.raw();
    }

    /** The inputs of a process class: the first type argument of {@link RoundProcess}. */
    static Inputs of(Class<?> process) {
        return new Inputs(TypeResolver.of(process).input());
    }

    /** The type of an input. */
    public Class<?> type() {
        return type;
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
                || Atom.of(type).isPresent()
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
        return Atom.of(type).orElseThrow(() -> unreadable(text)).parse(text);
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
     * Refuses an input that no proof covers. Every engine asks this for each of its processes.
     *
     * @param process the index of its process, among n
     * @throws IllegalArgumentException if it is null, unless inputs are {@code Void}, holds null, names a process
     *     outside the group, or has an {@code Optional} as the value of a type variable
     * @hidden
     */
    @Internal
    public void require(Object input, int process, int n) {
        if (input == null && type != Void.class) {
            throw new IllegalArgumentException(
                    "the input of " + Pid.of(process) + " is null; the claims do not cover such runs");
        }
        if (Content.holdsNull(input)) {
            throw uncovered(input, process, "holds null; the claims do not cover such runs, so use an Optional");
        }
        if (Content.namesBeyond(input, n)) {
            throw uncovered(
                    input,
                    process,
                    "is about a process outside p0..p" + (n - 1) + "; the claims do not cover such runs");
        }
        // such a proof counts every value in distinct(), which skips an empty option
        CompositeValues.forEachOfVariable(declared, input, (variable, value) -> {
            if (value instanceof Optional<?>) {
                throw uncovered(
                        input,
                        process,
                        "gives " + variable.getName() + " an Optional, which proofs for any " + variable.getName()
                                + " do not cover; wrap it in a record, or verify and run a subclass that names the type");
            }
        });
    }

    private static IllegalArgumentException uncovered(Object input, int process, String fault) {
        String text = StateFields.show(input);
        String named =
                text.length() > LONGEST_SHOWN ? "a large " + input.getClass().getSimpleName() : text;
        return new IllegalArgumentException("the input of " + Pid.of(process) + ", " + named + ", " + fault);
    }

    /**
     * A deep copy of an input, with the values of type variables in it. Every engine takes one from its caller.
     *
     * @throws IllegalArgumentException if it is or holds what is no value, or a value of a type variable that no copy
     *     equals
     * @hidden
     */
    @Internal
    public Object copy(Object input, int process) {
        Object copy;
        try {
            copy = ValueCopier.copyOf(input);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("the input of " + Pid.of(process) + " is or holds " + e.getMessage(), e);
        }
        if (copy != input) {
            requireEqualValues(input, copy, process);
        }
        return copy;
    }

    /**
     * Such copies for p0, p1, …
     *
     * @hidden
     */
    @Internal
    public List<Object> copies(List<?> inputs) {
        Object[] copies = new Object[inputs.size()];
        for (int p = 0; p < copies.length; p++) {
            copies[p] = copy(inputs.get(p), p);
        }
        return Collections.unmodifiableList(Arrays.asList(copies));
    }

    /** A value of a type variable means what its {@code equals} says. */
    private void requireEqualValues(Object input, Object copy, int process) {
        List<Object> given = new ArrayList<>();
        List<Object> copied = new ArrayList<>();
        CompositeValues.forEachOfVariable(declared, input, (variable, value) -> given.add(value));
        CompositeValues.forEachOfVariable(declared, copy, (variable, value) -> copied.add(value));
        for (int i = 0; i < given.size(); i++) {
            if (!given.get(i).equals(copied.get(i))) {
                throw new IllegalArgumentException("the input of " + Pid.of(process) + " is or holds a "
                        + innermostUnequal(given.get(i)).getClass().getTypeName()
                        + ", which can be changed, and has no copy that equals it; make it immutable, or compare its"
                        + " content in equals, with a List or Bytes in place of an array or a queue");
            }
        }
    }

    private static Object innermostUnequal(Object value) {
        for (Object part : CompositeValues.of(value)) {
            if (part != null && !part.equals(ValueCopier.copyOf(part))) {
                return innermostUnequal(part);
            }
        }
        return value;
    }
}
