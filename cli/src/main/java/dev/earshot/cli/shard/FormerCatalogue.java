package dev.earshot.cli.shard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/**
 * The class files of the catalogue of 0.9.0 that have changed since, by their binary names. They are never loaded. A stored
 * study has one hash of the user's algorithm and the catalogue's classes in it, so only these files can show that the
 * user's part is unchanged.
 */
@NullMarked
final class FormerCatalogue {
    private static final String ARCHIVE = "catalogue-0.9.0.zip";

    private FormerCatalogue() {}

    static Map<String, byte[]> files() {
        Map<String, byte[]> files = new HashMap<>();
        try (var zip = new ZipInputStream(Objects.requireNonNull(FormerCatalogue.class.getResourceAsStream(ARCHIVE)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
