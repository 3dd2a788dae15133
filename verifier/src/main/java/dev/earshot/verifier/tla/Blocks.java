package dev.earshot.verifier.tla;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lays out TLA+ text. A text of several lines is a block, which keeps its alignment wherever it is put: TLA+ groups a
 * list of conjuncts by their column.
 */
final class Blocks {
    /** The width of a part that is still put on one line. Indentation comes on top of it. */
    private static final int WIDTH = 64;

    private static final int PAGE = 77;

    /** A term may share its parts, so its text can be exponentially larger. */
    private static final int LONGEST = 400_000;

    private Blocks() {}

    /** Each block begins where the one before it ends. */
    static String cat(String... blocks) {
        StringBuilder all = new StringBuilder();
        for (String block : blocks) {
            int column = all.length() - all.lastIndexOf("\n") - 1;
            all.append(block.replace("\n", "\n" + " ".repeat(column)));
        }
        if (all.length() > LONGEST) {
            throw new Unexportable("a formula has more than " + LONGEST + " characters");
        }
        return all.toString();
    }

    static boolean fits(String line) {
        return line.length() <= WIDTH && !line.contains("\n");
    }

    /** The body after the head, or indented below it. */
    static String hang(String head, String body) {
        return fits(head + body) ? head + " " + body : head + "\n" + cat("  ", body);
    }

    static String list(String open, List<String> parts, String close) {
        String line = String.join(", ", parts);
        return cat(open, fits(line) ? line : String.join(",\n", parts), close);
    }

    static String call(String operator, List<String> arguments) {
        return arguments.isEmpty() ? operator : list(operator + "(", arguments, ")");
    }

    /** Operands that each begin with their operator, except the first. */
    static String chain(List<String> parts) {
        String line = String.join(" ", parts);
        return fits(line) ? line : String.join("\n", parts);
    }

    static String branch(String condition, String yes, String no) {
        return chain(List.of(cat("IF ", condition), cat("THEN ", yes), cat("ELSE ", no)));
    }

    /** The conjunction of the formulas, one below the other. */
    static String all(List<String> formulas) {
        return formulas.isEmpty() ? "TRUE" : bullets("/\\ ", formulas);
    }

    /** Their disjunction. */
    static String any(List<String> formulas) {
        return formulas.isEmpty() ? "FALSE" : bullets("\\/ ", formulas);
    }

    private static String bullets(String bullet, List<String> parts) {
        return parts.size() == 1
                ? parts.get(0)
                : parts.stream().map(it -> cat(bullet, it)).collect(Collectors.joining("\n"));
    }

    static String let(List<String> definitions, String body) {
        return definitions.isEmpty() ? body : cat("LET ", String.join("\n", definitions)) + "\n" + cat("IN  ", body);
    }

    static String define(String head, String body) {
        return hang(head + " ==", body);
    }

    /** Any text as comment lines of the width of the page. */
    static String comment(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder("\\*");
        for (String word : harmless(text).split(" ", -1)) {
            if (line.length() > 2 && line.length() + 1 + word.length() > PAGE) {
                lines.add(line.toString());
                line = new StringBuilder("\\*");
            }
            line.append(' ').append(word);
        }
        lines.add(line.toString());
        return String.join("\n", lines);
    }

    /** The heading of a section, after an empty line. */
    static String title(String text) {
        return "\n(* " + harmless(text) + " " + "-".repeat(Math.max(3, PAGE - 7 - text.length())) + " *)";
    }

    /** A user's text can neither end a comment nor begin one. */
    private static String harmless(String text) {
        return text.replaceAll("[^ -~]", "?").replace("(*", "( *").replace("*)", "* )");
    }

    static String module(String name, List<String> lines) {
        String dashes = "-".repeat(Math.max(4, (PAGE - 9 - name.length()) / 2));
        return dashes + " MODULE " + name + " " + dashes + "\n" + String.join("\n", lines) + "\n" + "=".repeat(PAGE)
                + "\n";
    }
}
