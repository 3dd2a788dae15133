package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.plumbing.Sha256;
import dev.earshot.specs.engine.plumbing.WholeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A text in a file of a cache. If its content or name has changed since it was stored, it counts as missing.
 *
 * @hidden
 */
@Internal
public final class KeptText {
    private static final String SUM = "sum ";

    static final int MAX_BYTES = 64 << 20;

    private KeptText() {}

    /** The text; empty if the file is missing, damaged, too large, or cannot be read. */
    public static Optional<String> read(Path place) {
        try {
            if (!Files.isRegularFile(place) || Files.size(place) > MAX_BYTES) {
                return Optional.empty();
            }
            String file = Files.readString(place);
            int end = file.lastIndexOf(SUM);
            return end >= 0 && file.substring(end).equals(sum(place, file.substring(0, end)))
                    ? Optional.of(file.substring(0, end))
                    : Optional.empty();
        } catch (IOException e) {
            // usually the file is missing; in any case the result can be recomputed
            return Optional.empty();
        }
    }

    /** Stores a text atomically. A failed write is ignored. */
    public static void keep(Path place, String text) {
        try {
            WholeFiles.replace(place, text + sum(place, text));
        } catch (IOException e) {
            // an unstored result is recomputed; the answer does not depend on the cache
            return;
        }
    }

    private static String sum(Path place, String text) {
        return SUM + hash(place.getFileName() + "\n" + text) + "\n";
    }

    /** SHA-256, as 64 hexadecimal digits. */
    public static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text));
    }
}
