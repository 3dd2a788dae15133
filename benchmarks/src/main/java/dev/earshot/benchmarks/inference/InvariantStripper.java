package dev.earshot.benchmarks.inference;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.sequence.Sequence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies the catalogue's sources without their auxiliary invariants. */
public final class InvariantStripper {
    /** The formatter indents all further lines of a statement deeper, except for a closing brace. */
    private static final Pattern STATEMENT =
            Pattern.compile("(?m)^( +)spec\\.(invariant|lemma|termination)\\w*\\(.*\\n(?:\\1[ }].*\\n)*");

    /** The properties of the papers that the catalogue states as invariants. */
    private static final Pattern PROPERTY = Pattern.compile(
            "\"((commit |abort )?validity|integrity|comparability|agreement in each instance|leases do not overlap)\"");

    private InvariantStripper() {}

    /**
     * Writes the packages {@code bare}, with all other claims, and {@code safety}, without terminations.
     *
     * @param args the source folder of the catalogue, and the folder of the copies
     */
    public static void main(String[] args) throws IOException {
        for (Entry entry : Catalog.entries().stream()
                .filter(it -> it.unproved().isEmpty() && !Sequence.class.isAssignableFrom(it.type()))
                .toList()) {
            String source =
                    Files.readString(Path.of(args[0], entry.type().getName().replace('.', '/') + ".java"));
            for (String copy : new String[] {"bare", "safety"}) {
                Files.writeString(
                        Files.createDirectories(Path.of(args[1], copy))
                                .resolve(entry.type().getSimpleName() + ".java"),
                        stripped(source, copy.equals("bare")).replaceFirst("(?m)^package .*", "package " + copy + ";"));
            }
        }
    }

    static String stripped(String source, boolean keepsTerminations) {
        return STATEMENT.matcher(source).replaceAll(statement -> {
            boolean isKept = statement.group(2).equals("termination")
                    ? keepsTerminations
                    : PROPERTY.matcher(statement.group())
                            .region(
                                    statement.group().indexOf('"'),
                                    statement.group().length())
                            .lookingAt();
            return isKept ? Matcher.quoteReplacement(statement.group()) : "";
        });
    }
}
