package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks the fields of rounds, and the fields in which a process keeps its rounds. */
@NullMarked
public final class RoundFieldCheck {
    private RoundFieldCheck() {}

    /** Whether it is a final field with a round or a list of rounds, and thus no part of the state. */
    public static boolean holdsRounds(Field field) {
        Class<?> held = field.getType() == List.class && field.getGenericType() instanceof ParameterizedType list
                ? ValueType.of(list.getActualTypeArguments()[0]).raw()
                : field.getType();
        return Round.class.isAssignableFrom(held)
                && Modifier.isFinal(field.getModifiers())
                && !Modifier.isStatic(field.getModifiers())
                && !field.isSynthetic();
    }

    /** The classes of the rounds of a new process, none of which hides state. */
    public static <P extends RoundProcess<?, ?>> List<Class<?>> roundsOf(
            P sample, boolean hasParameters, BiPredicate<Field, Round<?>> isState) {
        ProcessHost<P> host = ProcessHost.bind(sample, 1, Pid.of(0), Coordinators.rotating(1), Coins.none());
        List<Class<?>> rounds = new ArrayList<>();
        for (int i = 0; i < RoundOrder.of(host.process()).size(); i++) {
            Round<?> made = host.roundAt(i);
            Class<?> round = made.getClass();
            for (Class<?> c = round; c != Round.class; c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    if (isState.test(field, made)) {
                        throw new ProtocolException("field " + field.getName() + " of " + c.getName()
                                + " is state inside a round, which is not allowed; make it a field of the process");
                    }
                }
            }
            rounds.add(round);
        }
        for (Class<?> c = sample.getClass(); c != null && c != RoundProcess.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                // a constructor could choose the rounds by a parameter
                if (holdsRounds(field) && (hasParameters || !isOfPhase(read(field, sample), host))) {
                    throw new ProtocolException("field " + field.getName() + " of " + c.getName()
                            + " holds rounds; create them in rounds() (only an algorithm without parameters may keep"
                            + " its phase's rounds in a field, alone or in a List.of)");
                }
            }
        }
        return List.copyOf(rounds);
    }

    private static @Nullable Object read(Field field, Object process) {
        try {
            field.setAccessible(true);
            return field.get(process);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isOfPhase(@Nullable Object held, ProcessHost<?> host) {
        return held instanceof List<?> list
                ? list.getClass().getNestHost() == List.of().getClass().getNestHost()
                        && list.stream().allMatch(each -> isOfPhase(each, host))
                : IntStream.range(0, RoundOrder.of(host.process()).size())
                        .mapToObj(host::roundAt)
                        .anyMatch(round -> round == held);
    }
}
