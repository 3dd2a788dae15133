package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
            replace(place, text + sum(place, text));
        } catch (IOException e) {
            // an unstored result is recomputed; the answer does not depend on the cache
            return;
        }
    }

    static void replace(Path place, String text) throws IOException {
        Path unfinished = place.resolveSibling(
                "." + place.getFileName() + "." + ProcessHandle.current().pid() + "." + System.nanoTime());
        Files.createDirectories(place.getParent());
        try {
            Files.writeString(unfinished, text, StandardOpenOption.CREATE_NEW);
            Files.move(unfinished, place, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static String sum(Path place, String text) {
        return SUM + hash(place.getFileName() + "\n" + text) + "\n";
    }

    /** SHA-256, as 64 hexadecimal digits. */
    public static String hash(String text) {
        return hex(sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }
}
