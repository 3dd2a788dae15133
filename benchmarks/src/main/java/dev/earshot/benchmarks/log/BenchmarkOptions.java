package dev.earshot.benchmarks.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The pairs {@code --name value} of a command line. */
final class BenchmarkOptions {
    /** An option with its default, the pattern of its values, and that pattern in words. */
    record Option(String name, String otherwise, String pattern, String expected) {
        /** Some of these words; all of them by default. */
        static Option among(String name, String words) {
            return new Option(name, words, listOf(words.replace(',', '|')), "some of " + words);
        }

        static Option counts(String name, String otherwise) {
            return new Option(name, otherwise, listOf("[1-9]\\d{0,8}"), "positive integers below 10^9, with commas");
        }

        static Option count(String name, String otherwise) {
            return new Option(name, otherwise, "[1-9]\\d{0,4}", "an integer from 1 to 99999");
        }

        static Option seconds(String name, String otherwise) {
            return new Option(name, otherwise, "(?=.*[1-9])\\d{1,3}(\\.\\d{1,3})?", "seconds, from 0.001 to 999");
        }

        static Option out() {
            return new Option("out", "benchmarks/target/log", ".+", "a directory");
        }

        static String listOf(String pattern) {
            return "(" + pattern + ")(,(" + pattern + "))*";
        }
    }

    /** A command line that cannot be run. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    private final Map<String, String> values = new LinkedHashMap<>();

    BenchmarkOptions(List<Option> known, List<String> arguments) {
        known.forEach(option -> values.put(option.name, option.otherwise));
        for (int i = 0; i < arguments.size(); i += 2) {
            String flag = arguments.get(i);
            Option option = known.stream()
                    .filter(each -> flag.equals("--" + each.name))
                    .findFirst()
                    .orElseThrow(() -> new Refused(flag + " is none of --" + String.join(", --", values.keySet())));
            String value = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
            if (!value.matches(option.pattern)) {
                throw new Refused(flag + " takes " + option.expected + ", not \"" + value + "\"");
            }
            values.put(option.name, value);
        }
    }

    String text(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    List<String> words(String name) {
        return Arrays.stream(text(name).split(",")).distinct().toList();
    }

    List<Integer> counts(String name) {
        return words(name).stream().map(Integer::valueOf).toList();
    }

    double number(String name) {
        return Double.parseDouble(text(name));
    }

    /** The command line of these options, in which the given flags and values win. */
    List<String> with(String... flagsAndValues) {
        List<String> arguments = new ArrayList<>();
        values.forEach((name, value) -> arguments.addAll(List.of("--" + name, value)));
        arguments.addAll(List.of(flagsAndValues));
        return arguments;
    }
}
