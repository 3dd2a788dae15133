package dev.earshot.verifier.verdict.parameters;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.lockstep.Protocol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Completes the parameters of a protocol with the smallest values that its constructor and constraints allow. */
public final class SmallestParameters {
    /** Groups up to this size are always tried. */
    private static final int SMALL_GROUP = 7;

    private static final int LARGEST_GROUP = 32;
    /** A larger group is tried if it has at most so many values of the missing parameters. */
    private static final int MOST_VALUES = 256;

    private SmallestParameters() {}

    /** The given values and others for the rest, for the smallest group that allows any; empty if no small one does. */
    public static Optional<Map<String, Integer>> of(Class<?> type, Map<String, Integer> given) {
        if (given.keySet().containsAll(Protocol.parameterTexts(type).keySet())) {
            return Optional.of(given);
        }
        long missing = Protocol.parameterTexts(type).keySet().stream()
                .filter(name -> !given.containsKey(name))
                .count();
        Optional<Map<String, Integer>> found = IntStream.rangeClosed(1, LARGEST_GROUP)
                .filter(n -> n <= SMALL_GROUP || Math.pow(n + 1, (double) missing) <= MOST_VALUES)
                .mapToObj(n -> of(type, given, n))
                .flatMap(Optional::stream)
                .findFirst();
        if (found.isEmpty()) {
            requireLoadable(type, given);
        }
        return found;
    }

    /** Throws what is wrong with the class or its claims, which other values would not mend. */
    private static void requireLoadable(Class<?> type, Map<String, Integer> given) {
        Map<String, Integer> values = new LinkedHashMap<>();
        Protocol.parameterTexts(type).keySet().forEach(name -> values.put(name, given.getOrDefault(name, 1)));
        try {
            Protocol.of(type, values);
        } catch (ProtocolException e) {
            // any other cause is what the constructor threw
            if (e.getCause() == null || e.getCause() instanceof ReflectiveOperationException) {
                throw e;
            }
        }
    }

    /** The given values and others from 0 to n for the rest; empty if a group of n allows none. */
    public static Optional<Map<String, Integer>> of(Class<?> type, Map<String, Integer> given, int n) {
        Optional<String> missing = Protocol.parameterTexts(type).keySet().stream()
                .filter(name -> !given.containsKey(name))
                .findFirst();
        if (missing.isEmpty()) {
            return isAllowed(type, given, n) ? Optional.of(given) : Optional.empty();
        }
        for (int value = 0; value <= n; value++) {
            Map<String, Integer> more = new LinkedHashMap<>(given);
            more.put(missing.get(), value);
            Optional<Map<String, Integer>> found = of(type, more, n);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static boolean isAllowed(Class<?> type, Map<String, Integer> values, int n) {
        try {
            return Protocol.of(type, values).brokenConstraint(n).isEmpty();
        } catch (ProtocolException e) {
            if (LinkageErrorAdvice.explain(type.getName(), e).isPresent()) {
                throw e;
            }
            // a constructor may refuse values; if it refuses all, the caller asks for some
            return false;
        }
    }
}
