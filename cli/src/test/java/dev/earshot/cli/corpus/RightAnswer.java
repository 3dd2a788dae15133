package dev.earshot.cli.corpus;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is true of an input: {@code safe}, {@code not known}, or as in {@code unsafe "agreement"}.
 *
 * @param falseClaims the claims that are known to be false; an unsafe input may have others
 */
record RightAnswer(Safety safety, List<String> falseClaims) {
    private static final Pattern TEXT =
            Pattern.compile("(safe|not known|unsafe)((?<=unsafe)" + ClaimNames.PATTERN + ")?");

    enum Safety {
        /** No run breaks a claim. */
        SAFE,
        UNSAFE,
        NOT_KNOWN
    }

    RightAnswer {
        falseClaims = List.copyOf(falseClaims);
    }

    static RightAnswer parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no right answer; write safe, not known, or unsafe \"CLAIM\" …");
        }
        return new RightAnswer(
                Safety.valueOf(parts.group(1).toUpperCase(Locale.ROOT).replace(' ', '_')),
                ClaimNames.parse(parts.group(2)));
    }

    boolean isUnsafe() {
        return safety == Safety.UNSAFE;
    }
}
