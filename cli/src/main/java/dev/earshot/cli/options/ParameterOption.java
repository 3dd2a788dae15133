package dev.earshot.cli.options;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.verdict.parameters.SmallestParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The values of an algorithm's parameters. */
public final class ParameterOption {
    /** A number of processes for which the catalogue has values that the algorithms allow. */
    private static final int SOME_N = 4;
    /** Groups up to this size are tried to find one that allows the values given. */
    private static final int SMALL = 64;
    /** Larger ones are tried if they are near a multiple of a value, up to this many times. */
    private static final int MULTIPLES = 6;

    @Option(
            names = {"-P", "--parameter"},
            paramLabel = "NAME=VALUE",
            description = "The value of a parameter of the algorithm, as in -P f=1; list prints which there are.")
    List<String> texts;

    /** No value. */
    public ParameterOption() {
        this(List.of());
    }

    /** These values, each as {@code NAME=VALUE}. */
    public ParameterOption(List<String> texts) {
        this.texts = texts;
    }

    /**
     * Parameter values for constructing the algorithm when the group size is open. Given values come first, then those
     * of the catalogue, then the smallest that some small group allows.
     *
     * @throws InputException if the algorithm of the class has no such parameter, no small group allows any value, or
     *     no group allows the values given
     */
    public Map<String, Integer> forSomeGroup(Class<?> type) {
        Map<String, Integer> values = forAnyGroup(type);
        Protocol<?> protocol = Protocols.load(type, values);
        if (!values.isEmpty() && candidates(values).noneMatch(n -> isAllowed(protocol, n))) {
            String texts = values.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .collect(Collectors.joining(", "));
            String broken = protocol.brokenConstraint(SOME_N).orElseThrow();
            throw new InputException(type.getSimpleName() + " allows no group size that was tried with " + texts
                    + ": it requires " + broken + "; give other values with -P, or none");
        }
        return values;
    }

    /** Sizes of groups that may allow the values: small ones, and those near small multiples of them. */
    private static IntStream candidates(Map<String, Integer> values) {
        return IntStream.concat(
                IntStream.rangeClosed(1, SMALL),
                values.values().stream()
                        .flatMapToInt(value -> IntStream.rangeClosed(1, MULTIPLES)
                                .flatMap(times -> IntStream.rangeClosed(-2, 2)
                                        .mapToLong(more -> (long) times * value + more)
                                        .filter(n -> n >= 1 && n <= Limits.PROCESSES)
                                        .mapToInt(Math::toIntExact))));
    }

    /** Whether the constraints allow such a group; of one that throws that is not known. */
    private static boolean isAllowed(Protocol<?> protocol, int n) {
        try {
            return protocol.brokenConstraint(n).isEmpty();
        } catch (RuntimeException e) {
            return true;
        }
    }

    private Map<String, Integer> forAnyGroup(Class<?> type) {
        Map<String, Integer> values = knownValues(type, SOME_N, Protocol.parameterTexts(type));
        return Protocols.linked(type, () -> SmallestParameters.of(type, values)).orElseGet(() -> values(type, SOME_N));
    }

    /**
     * The values given, and for a group of n those that the catalogue gives to the others.
     *
     * @throws InputException if the algorithm of the class has no such parameter, or one without a value
     */
    public Map<String, Integer> values(Class<?> type, int n) {
        Map<String, String> known = Protocol.parameterTexts(type);
        Map<String, Integer> values = knownValues(type, n, known);
        known.forEach((key, text) -> {
            if (!values.containsKey(key)) {
                throw new InputException("parameter " + key + " of " + type.getSimpleName() + " has no value (" + text
                        + "); give it one" + example(type, values, key, n));
            }
        });
        return values;
    }

    /**
     * The same, with the smallest values that the group allows for those that are still missing.
     *
     * @throws InputException if the algorithm of the class has no such parameter, or the group allows no values
     */
    public Map<String, Integer> orSmallest(Class<?> type, int n) {
        Map<String, Integer> values = knownValues(type, n, Protocol.parameterTexts(type));
        return Protocols.linked(type, () -> SmallestParameters.of(type, values, n))
                .orElseGet(() -> values(type, n));
    }

    /**
     * A value that a group of n allows together with those known, as an example; without one if none of the smallest is
     * allowed.
     */
    private static String example(Class<?> type, Map<String, Integer> values, String key, int n) {
        return Protocols.linked(type, () -> SmallestParameters.of(type, values, n))
                .map(found -> ", as in -P " + key + "=" + found.get(key))
                .orElse(" that its constraints allow, with -P " + key + "=VALUE");
    }

    private Map<String, Integer> knownValues(Class<?> type, int n, Map<String, String> known) {
        Map<String, Integer> values = given();
        values.keySet().stream()
                .filter(key -> !known.containsKey(key))
                .findFirst()
                .ifPresent(key -> {
                    throw new InputException(type.getSimpleName() + " has no parameter " + key
                            + (known.isEmpty() ? "; it has none" : "; it has " + String.join(", ", known.keySet())));
                });
        Protocols.defaults(type, n).forEach(values::putIfAbsent);
        return values;
    }

    private Map<String, Integer> given() {
        Map<String, Integer> values = new LinkedHashMap<>();
        for (String parameter : texts) {
            int equals = parameter.indexOf('=');
            String key = equals < 0 ? parameter : parameter.substring(0, equals);
            try {
                if (equals <= 0 || values.put(key, Integer.valueOf(parameter.substring(equals + 1))) != null) {
                    throw new InputException("-P " + parameter
                            + (equals <= 0 ? " is not NAME=VALUE, as in -P f=1" : " gives " + key + " a second value"));
                }
            } catch (NumberFormatException e) {
                throw new InputException(
                        "-P " + parameter + ": '" + parameter.substring(equals + 1) + "' is not a whole number", e);
            }
        }
        return values;
    }
}
