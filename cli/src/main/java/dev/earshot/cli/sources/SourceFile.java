package dev.earshot.cli.sources;

import dev.earshot.runtime.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Java file as it was when it was read, so that the compiler and the cache's key see the same text.
 *
 * @param problem why it cannot be compiled, which matters only if it is used
 */
public record SourceFile(Path path, String text, Optional<String> problem) {
    static final String SUFFIX = ".java";

    private static final int MAX_BYTES = 4 << 20;
    private static final String GAP = "(?:\\s++|//[^\\r\\n]*+|/\\*(?s:.*?)\\*/)";
    private static final Pattern PACKAGE = Pattern.compile(GAP + "*+package" + GAP + "++((?:" + GAP + "|[^;])++);");

    /** A Unicode escape, or two backslashes, the second of which begins none (JLS 3.3). */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u++(\\p{XDigit}{4}))");

    /** Whether an argument has the form of a source file's name. */
    public static boolean isNamedBy(String argument) {
        return argument.endsWith(SUFFIX) || argument.endsWith(".JAVA");
    }

    /** Reads a file in any encoding that {@link TextFile} knows. */
    public static SourceFile read(Path file) {
        try {
            return new SourceFile(file, TextFile.read(file, MAX_BYTES), Optional.empty());
        } catch (IllegalArgumentException e) {
            return new SourceFile(file, rawText(file), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    /** The first bytes of a file that is no text, as characters. They may show that it has claims. */
    private static String rawText(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** The Java files directly in a folder, in order; none if it cannot be listed. */
    public static List<Path> in(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> isNamedBy(file.toString()) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /** The text as the compiler's lexer sees it: each Unicode escape is replaced by its character. */
    String unescapedText() {
        if (!text.contains("\\u")) {
            return text;
        }
        return ESCAPE.matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group()
                                : Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    /**
     * The declared package; empty for the unnamed one. Only comments can precede it in the file of a class, so a command
     * whose classes are cached need not load the compiler for it.
     */
    public String packageName() {
        Matcher declaration = PACKAGE.matcher(unescapedText());
        return declaration.lookingAt() ? declaration.group(1).replaceAll(GAP, "") : "";
    }

    /** The binary name of the class that is named like the file. */
    public String className() {
        return packageName().isEmpty() ? simpleName() : packageName() + "." + simpleName();
    }

    String simpleName() {
        String name = String.valueOf(path.getFileName());
        return name.substring(0, name.length() - SUFFIX.length());
    }

    Path folder() {
        return Objects.requireNonNull(path.getParent());
    }

    /** The folder above those of its package, or its own folder if that is not named after the package. */
    Path root() {
        Path root = folder();
        String[] names = packageName().split("\\.", -1);
        for (int i = names.length - 1; i >= 0; i--) {
            Path parent = root.getParent();
            if (parent == null || !names[i].equals(String.valueOf(root.getFileName()))) {
                return folder();
            }
            root = parent;
        }
        return root;
    }
}
