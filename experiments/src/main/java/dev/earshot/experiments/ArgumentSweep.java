package dev.earshot.experiments;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Sweeps arguments: {@code backoff({5ms, 9ms}, 2, 1s)} stands for two values. */
@NullMarked
final class ArgumentSweep {
    private static final Pattern LIST = Pattern.compile("\\{([^{}()]*,[^{}()]*)\\}(?=[^(\"']*\\))");

    private ArgumentSweep() {}

    /** The first combinations of the lists between parentheses, with the last list varying fastest. */
    static List<String> of(String text, long most) {
        List<String> starts = List.of("");
        Matcher list = LIST.matcher(text);
        int end = 0;
        while (list.find()) {
            String between = text.substring(end, list.start());
            // {0,5, 0,9} has decimal commas
            List<String> values =
                    List.of(list.group(1).split(list.group(1).contains(", ") ? ",(?![0-9])|(?<![0-9])," : ",", -1));
            starts = starts.stream()
                    .flatMap(start -> values.stream().map(value -> start + between + value.strip()))
                    .limit(most)
                    .toList();
            end = list.end();
        }
        String rest = text.substring(end);
        return starts.stream().map(start -> start + rest).toList();
    }
}
