package dev.earshot.cli.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The texts of a project's files, with gaps such as {@code @package@}. */
@NullMarked
final class ProjectTemplates {
    /** A gap that has a line to itself, or one within a line. */
    private static final Pattern GAP = Pattern.compile("(?m)^( *)@([a-z]+)@\n|@([a-z]+)@");

    private ProjectTemplates() {}

    /** The version of this Earshot. */
    static String version() {
        return text("version").strip();
    }

    /** The template with its gaps filled. The value of a whole line is indented like the gap, and may have no lines. */
    static String filled(String template, Map<String, String> values) {
        return GAP.matcher(text(template)).replaceAll(gap -> {
            String name = gap.group(2) == null ? gap.group(3) : gap.group(2);
            String value = values.get(name);
            if (value == null) {
                throw new AssertionError("there is no value for the gap " + name + " of " + template);
            }
            return Matcher.quoteReplacement(
                    gap.group(2) == null ? value : indented(value, gap.group(1).length()));
        });
    }

    /** The filled template with the line ends that cmd.exe needs to find its labels. */
    static String batch(String template, Map<String, String> values) {
        return filled(template, values).replace("\n", "\r\n");
    }

    /** The lines moved to the right, each with its line end; empty lines stay empty. */
    static String indented(String lines, int columns) {
        return lines.indent(columns).replaceAll("(?m)^ +$", "");
    }

    /** A resource, with the line ends that a shell script needs whatever the checkout had. */
    static String text(String name) {
        try (InputStream stream = ProjectTemplates.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new AssertionError("there is no resource " + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new AssertionError("the resource " + name + " cannot be read", e);
        }
    }
}
