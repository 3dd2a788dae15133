package dev.earshot.verifier.pipeline.advice;

import java.util.List;
import java.util.stream.Collectors;

/** Formats names and lists for the text of advice. */
final class AdviceFormatting {
    private AdviceFormatting() {}

    /** The name as a Java string literal. */
    static String quoted(String name) {
        StringBuilder literal = new StringBuilder("\"");
        name.chars().forEach(each -> {
            if (each == '"' || each == '\\') {
                literal.append('\\').append((char) each);
            } else if (each < ' ') {
                literal.append('\\').append(each / 64).append(each / 8 % 8).append(each % 8);
            } else {
                literal.append((char) each);
            }
        });
        return literal.append('"').toString();
    }

    /** As in {@code "a", "b"}. */
    static String arguments(List<String> names) {
        return names.stream().map(AdviceFormatting::quoted).collect(Collectors.joining(", "));
    }

    /** As in {@code a, b and c}; there is at least one. */
    static String joined(List<String> parts) {
        int last = parts.size() - 1;
        return last == 0 ? parts.get(0) : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }
}
