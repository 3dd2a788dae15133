package dev.earshot.runtime.text;

import dev.earshot.specs.engine.loading.SpellingSuggestions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text has none of the forms that its parser knows. Only this error is followed by the valid forms; every other error
 * of a parser says itself what was expected.
 */
public final class UnknownFormException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private static final Pattern CALL = Pattern.compile("([a-z][a-z-]*)\\([^()]*\\)");
    private static final Pattern LISTED_CALL = Pattern.compile("(, )?" + CALL.pattern());

    /** A longer list of forms is shown without their values. */
    private static final int LONGEST_LIST = 120;

    private final String text;

    /** For the text, or the part of it, that was not understood. */
    public UnknownFormException(String text) {
        super("'" + text.strip() + "' is not understood");
        this.text = text;
    }

    /**
     * The message of a parser's error, with the valid forms if it needs them.
     *
     * @param forms examples of all valid forms, as a phrase
     */
    public static String explain(IllegalArgumentException error, String forms) {
        return error instanceof UnknownFormException unknown
                ? unknown.getMessage() + "; expected " + unknown.likelyOf(forms)
                : String.valueOf(error.getMessage());
    }

    /** The forms with the name that was typed or nearly so; otherwise all of them. */
    private String likelyOf(String forms) {
        List<MatchResult> calls = CALL.matcher(forms).results().toList();
        List<String> names =
                calls.stream().map(call -> call.group(1)).distinct().toList();
        String typed = text.split("\\(", 2)[0].strip();
        List<String> meant = names.contains(typed) ? List.of(typed) : SpellingSuggestions.nearest(typed, names);
        if (meant.isEmpty()) {
            return forms.length() > LONGEST_LIST ? withoutValues(forms) : forms;
        }
        return String.join(
                " or ",
                calls.stream()
                        .filter(call -> call.group(1).equals(meant.get(0)))
                        .map(MatchResult::group)
                        .toList());
    }

    private static String withoutValues(String forms) {
        Set<String> listed = new HashSet<>();
        return LISTED_CALL.matcher(forms).replaceAll(call -> {
            boolean isItem = call.group(1) != null;
            boolean isFirst = listed.add(call.group(2));
            return isItem && !isFirst ? "" : Matcher.quoteReplacement((isItem ? ", " : "") + call.group(2) + "(...)");
        });
    }
}
