package dev.earshot.runtime.notation;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.SpellingSuggestions;
import java.util.Collection;
import java.util.List;

/**
 * The names nearest to a mistyped one.
 *
 * @hidden
 */
@Internal
public final class Nearest {
    private Nearest() {}

    /**
     * At most three of the names, nearest first: those that differ in up to a third of the letters, or start with the
     * typed text.
     */
    public static List<String> to(String typed, Collection<String> names) {
        return SpellingSuggestions.nearest(typed, names);
    }

    /** A question that ends a message, beginning with a semicolon; empty if no name is near. */
    public static String question(String typed, Collection<String> names) {
        List<String> near = to(typed, names);
        return near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
    }

    /**
     * The same question, followed by advice: as a new sentence after the question, and else after a semicolon.
     *
     * @param advice begins with a word in lower case
     */
    public static String question(String typed, Collection<String> names, String advice) {
        String question = question(typed, names);
        return question.isEmpty()
                ? "; " + advice
                : question + " " + Character.toUpperCase(advice.charAt(0)) + advice.substring(1);
    }
}
