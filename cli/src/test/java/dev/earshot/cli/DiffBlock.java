package dev.earshot.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A {@code diff} block of a document, applied to the file that its first line {@code --- FILE} names.
 *
 * <p>A line {@code @@} separates hunks. The context and the removed lines of a hunk must occur exactly once in the file;
 * indentation is ignored.
 */
final class DiffBlock {
    private DiffBlock() {}

    /** Applies the block, and returns what is wrong with it or an empty string. */
    static String fault(Block block, Path folder) {
        List<String> lines = block.lines();
        if (lines.isEmpty() || !lines.get(0).startsWith("--- ")) {
            return block.place() + ": a diff block begins with \"--- FILE\"";
        }
        String name = lines.get(0).substring(4);
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return block.place() + ": no earlier command of the page made " + name;
        }
        try {
            List<String> text = new ArrayList<>(Files.readAllLines(file));
            for (String hunk : String.join("\n", lines.subList(1, lines.size())).split("(?m)^@@.*\n")) {
                List<String> before =
                        without('+', hunk).stream().map(String::strip).toList();
                List<String> stripped = text.stream().map(String::strip).toList();
                int at = Collections.indexOfSubList(stripped, before);
                if (at < 0 || at != Collections.lastIndexOfSubList(stripped, before)) {
                    return block.place() + ": " + name + " does not have exactly once\n" + String.join("\n", before);
                }
                text.subList(at, at + before.size()).clear();
                text.addAll(at, without('-', hunk));
            }
            Files.write(file, text);
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> without(char sign, String hunk) {
        return hunk.lines()
                .filter(line -> line.isEmpty() || line.charAt(0) != sign)
                .map(line -> line.isEmpty() ? line : line.substring(1))
                .toList();
    }
}
