package dev.earshot.verifier.bytecode.library;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A use of library methods, from {@code library/uses.txt}.
 *
 * @param home where alone it may stand; empty if anywhere
 * @param type of its result
 */
@NullMarked
record LibraryUse(String home, String type, String code) {
    private static final Pattern LINE = Pattern.compile("(?:([a-z]+) )?(\\S+) = (.*)");

    static List<LibraryUse> all() {
        try {
            return Files.readAllLines(Path.of("src", "test", "resources", "library", "uses.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(LibraryUse::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static LibraryUse parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("no use: " + line);
        }
        return new LibraryUse(Objects.requireNonNullElse(parts.group(1), ""), parts.group(2), parts.group(3));
    }

    boolean mentions(String words) {
        return Pattern.compile("(?<![.\\w])(" + words + ")\\b")
                .matcher(type + " " + code)
                .find();
    }

    boolean givesCollection() {
        return type.matches("(List|Set|Map|Deque|Collection)<.*|.*\\[]");
    }
}
