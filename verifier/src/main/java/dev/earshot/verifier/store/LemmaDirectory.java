package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.encoding.EncodedText;
import dev.earshot.specs.engine.plumbing.WholeFiles;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A folder with a lemma file for each algorithm.
 *
 * @param saves whether a verification writes its lemmas there
 *
 * @hidden
 */
@Internal
@NullMarked
public record LemmaDirectory(Path path, boolean saves) {
    /** The folder of a project, relative to its root. */
    public static final String USUAL = "earshot-lemmas";

    static final int MAX_BYTES = 256 << 10;

    private static final String SUM = "; sum ";
    private static final Pattern SUM_LINE = Pattern.compile(SUM + "[0-9a-f]{64}");
    private static final String EDITED = ".edited";

    /** The file of an algorithm. Its name is ASCII, which every locale can write. */
    public Path file(Protocol<?> protocol) {
        return path.resolve(URLEncoder.encode(protocol.type().getName(), StandardCharsets.UTF_8)
                        .replace("%24", "$") + ".lemmas");
    }

    /** The text of the algorithm's file; empty if there is no file. */
    public String read(Protocol<?> protocol) throws IOException {
        Path file = file(protocol);
        if (!Files.exists(file)) {
            return "";
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > MAX_BYTES) {
            throw new IOException("it is not a readable file of at most " + (MAX_BYTES >> 10) + " KiB");
        }
        return EncodedText.decode(Files.readAllBytes(file));
    }

    /** The lines of a file's text, without the comment that holds their hash. */
    public static List<String> linesOf(String text) {
        return text.lines().filter(SUM_LINE.asMatchPredicate().negate()).toList();
    }

    /**
     * Replaces the algorithm's file atomically.
     *
     * @return the copy of the earlier file, if that would lose a line which Earshot may not have written
     */
    public Optional<Path> write(Protocol<?> protocol, String text) throws IOException {
        Path file = file(protocol);
        Optional<Path> copy = wouldLoseEdit(protocol, text) ? Optional.of(copyOf(file)) : Optional.empty();
        WholeFiles.replace(file, text + sumOf(linesOf(text)) + "\n");
        return copy;
    }

    private boolean wouldLoseEdit(Protocol<?> protocol, String next) {
        try {
            String earlier = read(protocol);
            List<String> lines = linesOf(earlier);
            return earlier.lines().noneMatch(sumOf(lines)::equals)
                    && !linesOf(next).containsAll(lines);
        } catch (IOException | RuntimeException e) {
            // Earshot can read what it has written
            return Files.isRegularFile(file(protocol));
        }
    }

    /** Git may change the ends of lines, so they do not count. */
    private static String sumOf(List<String> lines) {
        return SUM + KeptText.hash(String.join("\n", lines));
    }

    private static Path copyOf(Path file) throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + EDITED);
        for (int number = 2; Files.exists(copy, LinkOption.NOFOLLOW_LINKS); number++) {
            copy = file.resolveSibling(file.getFileName() + EDITED + "-" + number);
        }
        return Files.copy(file, copy);
    }
}
