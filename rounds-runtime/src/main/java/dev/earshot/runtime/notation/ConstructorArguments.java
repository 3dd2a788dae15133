package dev.earshot.runtime.notation;

import dev.earshot.runtime.model.Context;
import dev.earshot.specs.Pid;
import dev.earshot.specs.engine.loading.ParameterNames;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Converts the texts between the parentheses of {@code class:Name(…)} to the arguments of a constructor. */
@NullMarked
final class ConstructorArguments {
    private static final Pattern LABELLED = Pattern.compile("([A-Za-z][\\w-]*)(\\s*=\\s*|\\s+)(.+)");
    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            Duration.class, NamedValues::span,
            double.class, NamedValues::number,
            float.class, text -> (float) NamedValues.number(text),
            int.class, text -> (int) whole(text, Integer.MAX_VALUE),
            long.class, text -> whole(text, Long.MAX_VALUE),
            boolean.class, text -> oneOf(text, List.of(true, false)),
            Pid.class, text -> Pid.of(NamedValues.count(text.replaceFirst("^p", ""), 0)),
            String.class, text -> text.replaceFirst("^([\"'])(.*)\\1$", "$2"));

    private ConstructorArguments() {}

    /** The parameters that take a text. */
    static List<Parameter> written(Constructor<?> constructor) {
        return Stream.of(constructor.getParameters())
                .filter(each -> each.getType() != Context.class)
                .toList();
    }

    /** As in {@code (Duration base, int)}. */
    static String signature(Constructor<?> constructor) {
        List<Parameter> parameters = written(constructor);
        List<String> names = names(constructor);
        return IntStream.range(0, parameters.size())
                .mapToObj(
                        i -> parameters.get(i).getType().getSimpleName() + (names.isEmpty() ? "" : " " + names.get(i)))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Those of the parameters that take a text; none if the class has no names. */
    private static List<String> names(Constructor<?> constructor) {
        Class<?>[] types = constructor.getParameterTypes();
        return ParameterNames.of(constructor)
                .map(all -> IntStream.range(0, types.length)
                        .filter(i -> types[i] != Context.class)
                        .mapToObj(all::get)
                        .toList())
                .orElse(List.of());
    }

    /**
     * The texts without their labels, in the order of the parameters. A label binds its text to the parameter of that
     * name, and the other texts fill the remaining parameters in order.
     */
    static List<String> bound(Constructor<?> constructor, List<String> texts) {
        List<String> keys =
                names(constructor).stream().map(ConstructorArguments::key).toList();
        Map<Integer, String> named = new HashMap<>();
        Queue<String> others = new ArrayDeque<>();
        for (String text : texts) {
            Matcher labelled = LABELLED.matcher(text);
            int place = labelled.matches() ? keys.indexOf(key(labelled.group(1))) : -1;
            if (place < 0) {
                others.add(text);
            } else if (named.put(place, labelled.group(3)) != null) {
                throw new UnboundLabelException(
                        constructor.getDeclaringClass(),
                        labelled.group(1) + " is given twice; the arguments are " + signature(constructor));
            }
        }
        List<String> bound = new ArrayList<>();
        for (Parameter parameter : written(constructor)) {
            String text = named.get(bound.size());
            bound.add(text != null ? text : positional(parameter, others.remove(), constructor));
        }
        return bound;
    }

    private static String positional(Parameter parameter, String text, Constructor<?> constructor) {
        Matcher labelled = LABELLED.matcher(text);
        if (!labelled.matches()
                || (parameter.getType() == String.class && labelled.group(2).isBlank())) {
            return text;
        } else if (!names(constructor).isEmpty()) {
            throw new UnboundLabelException(
                    constructor.getDeclaringClass(),
                    "no parameter is named " + labelled.group(1) + "; the arguments are " + signature(constructor));
        } else if (written(constructor).size() > 1) {
            throw new UnboundLabelException(
                    constructor.getDeclaringClass(),
                    constructor.getName()
                            + " was compiled without the names of its parameters, so '" + labelled.group(1)
                            + "' may be any of them; leave the labels out, or compile it with javac -g");
        }
        return labelled.group(3);
    }

    /** The values of the parameters that take a text, from texts that are {@link #bound}. */
    static List<Object> values(Constructor<?> constructor, List<String> bound) {
        List<Parameter> parameters = written(constructor);
        return IntStream.range(0, bound.size())
                .mapToObj(i -> value(parameters.get(i).getType(), bound.get(i)))
                .toList();
    }

    private static Object value(Class<?> type, String text) {
        Function<String, Object> parser =
                PARSERS.get(MethodType.methodType(type).unwrap().returnType());
        if (parser != null) {
            return parser.apply(text);
        } else if (type.isEnum()) {
            return oneOf(text, Arrays.asList(type.getEnumConstants()));
        }
        throw new IllegalArgumentException("a parameter cannot be of type " + type.getSimpleName()
                + "; use Duration, int, long, double, boolean, String, Pid, an enum or Context");
    }

    private static long whole(String text, long most) {
        if (!text.matches("[-+]?[0-9]+") || new BigInteger(text).abs().compareTo(BigInteger.valueOf(most)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number up to " + most);
        }
        return Long.parseLong(text);
    }

    private static Object oneOf(String text, List<?> all) {
        return all.stream()
                .filter(each -> key(each.toString()).equals(key(text)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is none of " + all));
    }

    private static String key(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }
}
