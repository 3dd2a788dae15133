package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.encoding.EncodedText;
import dev.earshot.specs.engine.plumbing.WholeFiles;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** Replaces the algorithm's file atomically. */
    public void write(Protocol<?> protocol, String text) throws IOException {
        WholeFiles.replace(file(protocol), text);
    }
}
