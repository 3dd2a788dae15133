package dev.earshot.cli.project;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The claims with which a copy of the catalogue starts.
 *
 * <p>Many algorithms of the catalogue have invariants that only restate what one round does. A correct edit makes those
 * false, but the catalogue must keep them, since scripts and stored results name them. So a copy gets the same premises
 * and goals with a shorter argument, and a claim of the crashes that it tolerates, from the resource {@code claims/NAME.txt}.
 */
@NullMarked
final class StarterClaims {
    /** The method {@code specify}: its indentation (group 1), and its statements (group 2). */
    private static final Pattern SPECIFY = Pattern.compile("(?ms)^( +)public void specify\\([^\\n]*\\n(.*?)^\\1}");

    private StarterClaims() {}

    /** The source of an algorithm with the short form of its claims; unchanged if it has no such form. */
    static String in(String algorithm, String source) {
        String resource = "claims/" + algorithm + ".txt";
        if (StarterClaims.class.getResource(resource) == null) {
            return source;
        }
        Matcher method = SPECIFY.matcher(source);
        if (!method.find()) {
            throw new AssertionError("the source of " + algorithm + " has no method specify");
        }
        return source.substring(0, method.start(2))
                + ProjectTemplates.indented(
                        ProjectTemplates.text(resource), method.group(1).length() + 4)
                + source.substring(method.end(2));
    }
}
