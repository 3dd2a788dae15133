package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Quotes the statement of a violated claim from the author's source.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ClaimQuote {
    /** Where javac's users, Maven and Gradle keep sources, seen from the folder of the classes. */
    private static final List<String> ROOTS = List.of(
            ".",
            "..",
            "../src",
            "../../src/main/java",
            "../../src/test/java",
            "../../../../src/main/java",
            "../../../../src/test/java");

    /** Literals and comments, whose parentheses do not count, and the others. */
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|//.*|(?s:/\\*.*?\\*/)|[()]");

    private ClaimQuote() {}

    /** Indented lines; empty if the source is not found, or does not name the claim at that place. */
    public static String of(Trace trace) {
        if (trace.protocol().isEmpty()
                || trace.violation()
                        .map(Violation::where)
                        .map(StackTraceElement::getFileName)
                        .isEmpty()) {
            return "";
        }
        Violation violation = trace.violation().orElseThrow();
        StackTraceElement where = violation.where();
        String file = where.getClassName()
                        .substring(0, where.getClassName().lastIndexOf('.') + 1)
                        .replace('.', '/')
                + where.getFileName();
        return CodeIdentity.places(trace.protocol().get().type()).stream()
                .flatMap(classes -> ROOTS.stream().map(root -> read(classes.resolve(root), file)))
                .flatMap(source -> statement(source, where.getLineNumber(), violation.claim()).stream())
                .findFirst()
                .orElse("");
    }

    /** The lines from this one until the call that names the claim ends. */
    static Optional<String> statement(String source, int line, String claim) {
        String rest = source.lines().skip(Math.max(0, line - 1)).collect(Collectors.joining("\n", "", "\n"));
        boolean isNamed = false;
        int depth = 0;
        for (Matcher token = TOKEN.matcher(rest); token.find(); ) {
            String text = token.group();
            // the rounds of a termination are named "termination: round"
            isNamed |= text.startsWith("\"") && (": " + claim + '"').endsWith(": " + text.substring(1));
            depth += text.equals("(") ? 1 : text.equals(")") ? -1 : 0;
            if (depth <= 0 && text.equals(")")) {
                int end = rest.indexOf('\n', token.end());
                if (isNamed) {
                    return Optional.of(rest.substring(0, end)
                            .replaceAll("[\\p{Cc}&&[^\n\t]]", "?")
                            .stripIndent()
                            .indent(4));
                }
                if (end != rest.indexOf('\n')) {
                    break;
                }
            }
        }
        return Optional.empty();
    }

    private static String read(Path root, String file) {
        try {
            return new String(Files.readAllBytes(root.resolve(file).normalize()), StandardCharsets.UTF_8);
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }
}
