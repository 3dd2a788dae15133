package dev.earshot.experiments;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Sweeps arguments: {@code backoff({5ms, 9ms}, 2, 1s)} stands for two values. A label before the braces, as in
 * {@code factor {2, 3}} or {@code f={1, 2}}, is the name of the argument.
 */
@NullMarked
final class ArgumentSweep {
    private static final Pattern LIST = Pattern.compile("\\{([^{}()]*,[^{}()]*)\\}(?=[^(\"']*\\))");
    private static final Pattern LABEL = Pattern.compile("[(,]\\s*([A-Za-z][\\w-]*)(?:\\s*=\\s*|\\s+)$");

    /**
     * One combination of the lists.
     *
     * @param arguments those that have a name, by that name
     */
    record Combination(String text, Map<String, SweptArgument> arguments) {}

    private ArgumentSweep() {}

    /** The first combinations of the lists between parentheses, with the last list varying fastest. */
    static List<Combination> of(String text, long most) {
        List<String> between = new ArrayList<>();
        List<List<String>> choices = List.of(List.of());
        int end = 0;
        for (MatchResult list : LIST.matcher(text).results().toList()) {
            between.add(text.substring(end, list.start()));
            List<String> values = values(list.group(1));
            choices = choices.stream()
                    .flatMap(earlier -> values.stream()
                            .map(value -> Stream.concat(earlier.stream(), Stream.of(value))
                                    .toList()))
                    .limit(most)
                    .toList();
            end = list.end();
        }
        List<String> names = between.stream().map(ArgumentSweep::label).toList();
        between.add(text.substring(end));
        return choices.stream()
                .map(chosen -> combination(between, names, chosen))
                .toList();
    }

    private static List<String> values(String list) {
        // {0,5, 0,9} has decimal commas
        return Stream.of(list.split(list.contains(", ") ? ",(?![0-9])|(?<![0-9])," : ",", -1))
                .map(String::strip)
                .toList();
    }

    /** The label with which the text before a list ends; empty if it has none. */
    private static String label(String before) {
        Matcher label = LABEL.matcher(before);
        return label.find() ? label.group(1) : "";
    }

    private static Combination combination(List<String> between, List<String> names, List<String> chosen) {
        StringBuilder builder = new StringBuilder(between.get(0));
        int[] starts = new int[chosen.size()];
        for (int i = 0; i < chosen.size(); i++) {
            starts[i] = builder.length();
            builder.append(chosen.get(i)).append(between.get(i + 1));
        }
        String text = builder.toString();
        Map<String, SweptArgument> arguments = new LinkedHashMap<>();
        for (int i = 0; i < chosen.size(); i++) {
            String name = names.get(i);
            if (!name.isEmpty() && names.indexOf(name) == names.lastIndexOf(name)) {
                String value = chosen.get(i);
                arguments.put(
                        name,
                        new SweptArgument(
                                text.substring(0, starts[i]), value, text.substring(starts[i] + value.length())));
            }
        }
        return new Combination(text, arguments);
    }
}
