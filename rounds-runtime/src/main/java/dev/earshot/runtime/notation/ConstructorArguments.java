package dev.earshot.runtime.notation;

import dev.earshot.runtime.model.Context;
import dev.earshot.specs.Pid;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        return written(constructor).stream()
                .map(each -> each.getType().getSimpleName() + (each.isNamePresent() ? " " + each.getName() : ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** The values of those parameters, from as many texts. */
    static List<Object> values(Constructor<?> constructor, List<String> texts) {
        List<Parameter> parameters = written(constructor);
        return IntStream.range(0, texts.size())
                .mapToObj(i ->
                        value(parameters.get(i).getType(), unlabelled(parameters.get(i), texts.get(i), constructor)))
                .toList();
    }

    private static String unlabelled(Parameter parameter, String text, Constructor<?> constructor) {
        Matcher labelled = LABELLED.matcher(text);
        if (!labelled.matches()) {
            return text;
        }
        boolean named = key(labelled.group(1)).equals(key(parameter.getName()));
        if (!named && parameter.getType() == String.class && labelled.group(2).isBlank()) {
            return text;
        } else if (!named && parameter.isNamePresent()) {
            throw new IllegalArgumentException("'" + text + "' is given where " + parameter.getName()
                    + " is expected; the arguments are " + signature(constructor));
        }
        return labelled.group(3);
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
