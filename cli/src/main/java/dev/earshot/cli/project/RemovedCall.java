package dev.earshot.cli.project;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Takes {@code Algorithms.requireProvedConstructors()} out of a project's sources. The API has no such method. */
@NullMarked
final class RemovedCall {
    private static final String NAME = "requireProvedConstructors";

    /** Text that stays, or a call (group 3) that another method of {@code Algorithms} follows. Group 2 ends its receiver. */
    private static final Pattern CHAINED = Pattern.compile(
            JavaSourceRenamer.NO_CODE + "|(\\)\\s*+)?(\\.\\s*" + NAME
                    + "\\s*\\(\\s*\\))(?=\\s*\\.\\s*(?:obligations|broken|except)\\s*\\()",
            Pattern.DOTALL);

    private RemovedCall() {}

    /** Whether the code of this source names the method. */
    static boolean isIn(String source) {
        return source.contains(NAME) && new JavaSourceRenamer(source).words().contains(NAME);
    }

    /** The source without such calls. Any other may be of another class, or leave no statement behind, and so stays. */
    static String removedFrom(String source) {
        return CHAINED.matcher(source).replaceAll(found -> {
            if (found.group(3) == null) {
                return Matcher.quoteReplacement(found.group());
            }
            return found.group(2) == null ? "" : ")";
        });
    }

    /** For a file that still has a call. */
    static String advice(Path file) {
        return "\nDelete any call of Algorithms." + NAME + "() from " + file + "; that check is always made.\n";
    }
}
