package dev.earshot.runtime.akka;

import akka.actor.typed.ActorRef;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.DeepCopier;
import dev.earshot.specs.engine.values.StateAliases;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Currency;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Gives a group inputs that its caller cannot change while the processes run. */
@NullMarked
@SuppressWarnings("ReferenceEquality") // an input without a copy is the same object
final class InputCopies {
    /** Types outside the model that are specified to be immutable, as those of {@code java.time} are. */
    private static final List<Class<?>> IMMUTABLE = List.of(
            ActorRef.class,
            akka.actor.ActorRef.class,
            BigDecimal.class,
            Currency.class,
            InetAddress.class,
            Locale.class,
            Path.class,
            URI.class,
            UUID.class);

    private InputCopies() {}

    /**
     * The inputs, with a copy of each part that can change.
     *
     * @throws IllegalArgumentException if such a part has no copy, or it is not known whether a part can change
     */
    static List<?> of(Protocol<?> protocol, List<?> inputs) {
        List<?> copies = protocol.copiesOfInputs(inputs);
        for (int p = 0; p < copies.size(); p++) {
            Object copy = copies.get(p);
            if (copy != null && !isImmutableLeaf(copy)) {
                check(p, copy, copy == inputs.get(p));
            }
        }
        return copies;
    }

    private static void check(int process, Object input, boolean shared) {
        Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>(4));
        Deque<Object> open = new ArrayDeque<>(List.of(input));
        while (!open.isEmpty()) {
            Object value = open.pop();
            if (shared && CompositeValues.canChange(value)) {
                throw refusal(
                        process,
                        value,
                        "can be changed, and the input has no copy that equals it; make the input immutable, or"
                                + " compare its content in equals, with a List or Bytes in place of an array");
            }
            if (!CompositeValues.isComposite(value) || wrapsUnknownCollection(value)) {
                throw refusal(
                        process,
                        value,
                        "cannot be copied, and is not known to be immutable; use a record, a string, a number, Bytes,"
                                + " List.copyOf or Map.copyOf in its place");
            }
            if (!DeepCopier.isFlat(value) && entered.add(value)) {
                for (Object part : CompositeValues.of(value)) {
                    if (part != null && !isImmutableLeaf(part)) {
                        open.push(part);
                    }
                }
            }
        }
    }

    private static boolean isImmutableLeaf(Object value) {
        Class<?> type = value.getClass();
        ValueKind kind = ValueKind.of(type);
        return (!CompositeValues.isComposite(value) && kind != ValueKind.OTHER && kind != ValueKind.SEALED)
                || type == Object.class
                || type.getPackageName().equals("java.time")
                || IMMUTABLE.stream().anyMatch(known -> known.isInstance(value));
    }

    /**
     * Whether it is like {@code unmodifiableMap(concurrentMap)}, whose copy shows the same map. A wrapper that is held
     * twice has an alias if the model knows the mutable collection behind it.
     */
    private static boolean wrapsUnknownCollection(Object value) {
        if (!CollectionTraits.isOne(value)) {
            return false;
        }
        CollectionTraits traits = CollectionTraits.of(value);
        return traits.readOnly()
                && !traits.form().isImmutable()
                && StateAliases.pattern(new Object[] {value, value}).isEmpty();
    }

    private static IllegalArgumentException refusal(int process, Object part, String why) {
        return new IllegalArgumentException(
                "the input of p" + process + " is or holds a " + part.getClass().getTypeName() + ", which " + why);
    }
}
