package dev.earshot.experiments;

import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.Pid;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Looks at the timeouts that a policy makes for n processes, outside any run. */
@NullMarked
record TimeoutProbe(TimeoutPolicy policy, int n, int roundsPerPhase) {
    /** The methods of {@link Timeouts} that return nothing: they only tell it what has happened. */
    private static final List<Method> FEEDBACK = Stream.of(Timeouts.class.getMethods())
            .filter(method -> method.getReturnType() == void.class)
            .toList();

    /** Of the setting with these values; empty if it has a user's policy, or one that this Earshot does not know. */
    static Optional<TimeoutProbe> ofBuiltIn(Function<Key, String> values) {
        try {
            int n = Integer.parseInt(values.apply(Key.N).strip());
            TimeoutPolicy policy = ProcessTimeouts.parse(values.apply(Key.TIMEOUT), n, TimeoutProbe::builtIn);
            return Optional.of(new TimeoutProbe(policy, n, 1));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static TimeoutPolicy builtIn(String text) {
        if (UserClass.isNamedBy(text)) {
            throw new IllegalArgumentException(text + " is not loaded");
        }
        return Policies.timeout(text);
    }

    private Timeouts of(int process) {
        return policy.forProcess(ModelContext.alone(0, Pid.of(process), n), roundsPerPhase);
    }

    Learning learning() {
        if (Policies.timeout(Policies.defaultTimeout()).equals(policy)) {
            return Learning.POSSIBLE;
        }
        return IntStream.range(0, n).mapToObj(p -> learning(of(p).getClass())).reduce(Learning.NOTHING, Learning::or);
    }

    private static Learning learning(Class<?> timeouts) {
        if (!List.of(timeouts.getMethods()).containsAll(FEEDBACK)) {
            return Learning.TIMEOUT;
        }
        // a user's class may also learn from the arguments of its calls
        return isBuiltIn(timeouts) || isConstant(timeouts) ? Learning.NOTHING : Learning.POSSIBLE;
    }

    private static boolean isBuiltIn(Class<?> timeouts) {
        return timeouts.getPackageName().equals(Timeouts.class.getPackageName());
    }

    /** Whether its objects have only final fields of numbers, durations and further policies of that kind. */
    private static boolean isConstant(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        return (parent == null || isConstant(parent))
                && Stream.of(type.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .allMatch(field -> Modifier.isFinal(field.getModifiers()) && holdsConstant(field, type));
    }

    private static boolean holdsConstant(Field field, Class<?> owner) {
        Class<?> type = field.getType();
        // a lambda or an inner class holds the policy that has made it
        boolean isMaker = !TimeoutPolicy.class.isAssignableFrom(owner)
                && TimeoutPolicy.class.isAssignableFrom(type)
                && !type.isInterface();
        return type.isPrimitive() || type == Duration.class || (isMaker && isConstant(type));
    }

    /**
     * The first timeout of p0 in nanoseconds; 0 if it is unknown.
     *
     * @param asksAnyClass whether to call a user's code for it, which is needless where the runs measure their timeouts
     */
    long first(boolean asksAnyClass) {
        Timeouts timeouts = of(0);
        return asksAnyClass || isBuiltIn(timeouts.getClass()) ? Math.max(0, timeouts.inRound(0, 0, 0)) : 0;
    }
}
