package dev.earshot.cli.project;

import dev.earshot.protocols.Catalog;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The text of one of Earshot's source files, to be copied under another name. */
@NullMarked
record JavaSourceRenamer(String text) {
    /** A comment (group 1) or a literal, in a pattern whose dot matches line ends. */
    static final String NO_CODE =
            "(//[^\\n]*+|/\\*.*?\\*/)" + "|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'";

    /** That, or an identifier (group 2). */
    private static final Pattern TOKEN = Pattern.compile(NO_CODE + "|([\\w$]++)", Pattern.DOTALL);

    /** A Javadoc link, whose target may be on the next line: the class (group 1), and the rest (group 2). */
    private static final Pattern LINK = Pattern.compile("\\{@link[\\s*]+(\\w+)([^}]*)}");

    /** The start of a command (group 1), and the algorithm that it names (group 2). */
    private static final Pattern COMMAND = Pattern.compile("(earshot \\w+ )(\\w+)");

    /** The identifiers and keywords outside comments and literals. */
    Set<String> words() {
        return TOKEN.matcher(text)
                .results()
                .filter(token -> token.group(2) != null)
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /**
     * The source in another package, with classes renamed, and without the marks by which documents quote it. The
     * prose of comments keeps the old names, since it cites papers by them.
     */
    String copy(String packageName, Map<String, String> names) {
        String moved = text.replaceAll("(?m)^ *// (end)?region\\b.*\\n", "")
                .replaceFirst("(?m)^package [\\w.]+;", "package " + packageName + ";");
        return TOKEN.matcher(moved)
                .replaceAll(token -> Matcher.quoteReplacement(
                        token.group(1) == null
                                ? names.getOrDefault(token.group(), token.group())
                                : comment(token.group(), names)));
    }

    private static String comment(String comment, Map<String, String> names) {
        String linked = LINK.matcher(comment).replaceAll(link -> Matcher.quoteReplacement(link(link, names)));
        return COMMAND.matcher(linked)
                .replaceAll(command -> command.group(1) + names.getOrDefault(command.group(2), command.group(2)));
    }

    /** A link to a class that is copied follows it; one to a class that stays in the catalogue becomes text. */
    private static String link(MatchResult link, Map<String, String> names) {
        String target = link.group(1);
        if (names.containsKey(target)) {
            return link.group().replaceFirst("\\b" + target + "\\b", names.get(target));
        }
        return Catalog.names().contains(target) ? link.group().replaceFirst("@link", "@code") : link.group();
    }
}
