package dev.earshot.runtime.identity;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the inputs of a frozen run from their type alone. Frozen, like all of {@link BehaviourHash}. */
final class BehaviourInputs {
    private static final int TRIES = 16;
    private static final int LARGEST = 1 << 13;
    /** Below this depth, options and lists are empty. */
    private static final int DEEP = 6;

    private static final int DEEPEST = 32;

    /** No value came of this attempt. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1L;

        Failed() {
            super(null, null, false, false);
        }
    }

    private final SplitMix64 dice;
    private final int n;
    private final int lowest;
    private final int range;
    private final Runnable failedAssertion;
    private int parts;

    private BehaviourInputs(SplitMix64 dice, int n, Runnable failedAssertion) {
        this.failedAssertion = failedAssertion;
        this.dice = dice;
        this.n = n;
        this.range = dice.oneIn(4) ? 200 : n + 2;
        this.lowest = dice.oneIn(4) ? -range / 4 : 0;
    }

    /**
     * This many inputs for a group of n, drawn from one, two, three or many values; empty if none could be made.
     *
     * @param failedAssertion runs if an {@code assert} refuses a record, which it would not with assertions disabled
     */
    static List<@Nullable Object> of(ValueType type, int count, int n, SplitMix64 dice, Runnable failedAssertion) {
        BehaviourInputs maker = new BehaviourInputs(dice, n, failedAssertion);
        int wanted = dice.oneIn(3) ? 2 * count : 1 + dice.below(3);
        List<@Nullable Object> values = new ArrayList<>();
        for (int failures = 0; values.size() < wanted && failures < TRIES; ) {
            try {
                maker.parts = 0;
                values.add(maker.value(type, 0));
            } catch (Failed | RecordReflection.Rejected e) {
                failures++;
            }
        }
        List<@Nullable Object> inputs = new ArrayList<>();
        while (inputs.size() < count && !values.isEmpty()) {
            inputs.add(values.get(dice.below(values.size())));
        }
        return inputs;
    }

    private @Nullable Object value(ValueType type, int depth) throws Failed, RecordReflection.Rejected {
        if (++parts > LARGEST || depth > DEEPEST) {
            throw new Failed();
        }
        int number = lowest + dice.below(range);
        return switch (type.kind()) {
            case BOOLEAN -> dice.oneIn(2);
            case BYTE -> (byte) number;
            case SHORT -> (short) number;
            case CHAR -> (char) ('a' + Math.floorMod(number, 26));
            case INT -> number;
            case LONG -> (long) number;
            case BIG_INTEGER -> BigInteger.valueOf(number);
            case FLOAT -> number / 4f;
            case DOUBLE -> number / 4d;
            case STRING -> Integer.toString(number, 16);
            case VOID -> null;
            case PID -> Pid.of(dice.below(n));
            case PID_SET -> processes();
            case ENUM -> oneOf(type.constants());
            case OPTIONAL ->
                depth > DEEP || dice.oneIn(3)
                        ? Optional.empty()
                        : Optional.ofNullable(value(type.content(), depth + 1));
            case LIST ->
                type.raw() != List.class
                        ? composite(type, length(depth), depth)
                        : Collections.unmodifiableList(values(type.content(), length(depth), depth));
            case PID_MAP -> {
                List<@Nullable Object> each = values(type.content(), n, depth);
                if (each.contains(null)) {
                    throw new Failed();
                }
                yield PidMap.of(n, q -> each.get(q.index()));
            }
            case MAP -> type.raw() != Map.class ? composite(type, 2 * length(depth), depth) : map(type, depth);
            case RECORD -> record(type, depth);
            case SEALED -> value(oneOf(type.permitted()), depth + 1);
            case SET, COLLECTION, ARRAY -> composite(type, length(depth), depth);
            case OPTIONAL_NUMBER -> composite(type, dice.oneIn(3) ? 0 : 1, depth);
            case OBJECT -> composite(type, type.components().size(), depth);
            case VARIABLE, OTHER ->
                Atom.of(type.raw())
                        .filter(Atom::hasSamples)
                        .orElseThrow(Failed::new)
                        .sample(number);
        };
    }

    private Object composite(ValueType type, int size, int depth) throws Failed, RecordReflection.Rejected {
        @Nullable Object[] made = new Object[size];
        for (int i = 0; i < size; i++) {
            made[i] = value(CompositeValues.type(type, i), depth + 1);
        }
        try {
            return CompositeValues.make(type, made);
        } catch (IllegalArgumentException e) {
            throw new Failed();
        }
    }

    private PidSet processes() {
        PidSet some = PidSet.empty();
        for (int q = 0; q < n; q++) {
            some = dice.oneIn(2) ? some.with(Pid.of(q)) : some;
        }
        return some;
    }

    private <T> T oneOf(List<T> choices) throws Failed {
        if (choices.isEmpty()) {
            throw new Failed();
        }
        return choices.get(dice.below(choices.size()));
    }

    private int length(int depth) {
        return depth > DEEP ? 0 : dice.below(4);
    }

    private List<@Nullable Object> values(ValueType type, int count, int depth)
            throws Failed, RecordReflection.Rejected {
        List<@Nullable Object> values = new ArrayList<>();
        while (values.size() < count) {
            values.add(value(type, depth + 1));
        }
        return values;
    }

    private Object map(ValueType type, int depth) throws Failed, RecordReflection.Rejected {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int left = length(depth); left > 0; left--) {
            map.put(
                    value(type.arguments().get(0), depth + 1),
                    value(type.arguments().get(1), depth + 1));
        }
        return Collections.unmodifiableMap(map);
    }

    private Object record(ValueType type, int depth) throws Failed, RecordReflection.Rejected {
        List<ValueType.Component> components = type.components();
        @Nullable Object[] made = new Object[components.size()];
        for (int i = 0; i < made.length; i++) {
            made[i] = value(components.get(i).type(), depth + 1);
        }
        try {
            return RecordReflection.of(type.raw()).make(made);
        } catch (RecordReflection.Rejected e) {
            if (e.getCause() instanceof AssertionError && type.raw().desiredAssertionStatus()) {
                failedAssertion.run();
            }
            throw e;
        }
    }
}
