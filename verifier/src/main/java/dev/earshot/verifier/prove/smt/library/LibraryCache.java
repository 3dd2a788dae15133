package dev.earshot.verifier.prove.smt.library;

import dev.earshot.verifier.store.CacheFolder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * One user's copies of the native libraries in a jar.
 *
 * <p>A file appears whole or not at all, and all writers write the same bytes, so concurrent starts need no lock. Each
 * use compares the files with the jar's checksums. That finds damage; {@link PrivateFolder} keeps other users out.
 */
public final class LibraryCache {
    private static final String PARTIAL = ".part";
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    private final Path root;

    LibraryCache(Path root) {
        this.root = root;
    }

    /**
     * The folder of this name in Earshot's cache. On Windows that is always in the profile, which is private.
     *
     * @throws IOException if the user has no cache
     */
    public static LibraryCache ofUser(String name) throws IOException {
        Map<String, String> environment = File.separatorChar == '/' ? System.getenv() : Map.of();
        Path caches = CacheFolder.of(environment).orElseThrow(() -> new IOException("the user has no home"));
        return new LibraryCache(caches.resolve(name));
    }

    /**
     * Returns a folder with intact copies of these files of the jar. Only missing or damaged ones are written.
     *
     * @param prefix their folder in the jar, with its last slash
     * @throws IOException if the cache cannot be written, or another user could change it
     */
    public Path unpack(ZipFile jar, String prefix, Collection<String> names) throws IOException {
        Map<String, ZipEntry> entries = new TreeMap<>();
        for (String name : names) {
            ZipEntry entry = jar.getEntry(prefix + name);
            if (entry == null) {
                throw new IOException(jar.getName() + " has no " + prefix + name);
            }
            entries.put(name, entry);
        }
        // machines with different processors may share a home
        long content = entries.values().stream().mapToLong(ZipEntry::getCrc).reduce(0, (sum, crc) -> 31 * sum + crc);
        Path folder = PrivateFolder.create(root.resolve(Long.toHexString(content)));
        deleteAbandoned(folder);
        for (Map.Entry<String, ZipEntry> library : entries.entrySet()) {
            Path file = folder.resolve(library.getKey());
            if (!isIntact(file, library.getValue())) {
                write(jar, library.getValue(), folder, file);
            }
        }
        return folder;
    }

    private static void write(ZipFile jar, ZipEntry entry, Path folder, Path file) throws IOException {
        Path partial = Files.createTempFile(folder, "", PARTIAL);
        try {
            try (InputStream in = jar.getInputStream(entry);
                    OutputStream out = Files.newOutputStream(partial)) {
                in.transferTo(out);
            }
            if (!isIntact(partial, entry)) {
                throw new IOException(entry.getName() + " is damaged in " + jar.getName());
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // Windows does not replace a file that a concurrent start has written and loaded
            if (!isIntact(file, entry)) {
                throw e;
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static boolean isIntact(Path file, ZipEntry entry) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) != entry.getSize()) {
            return false;
        }
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = Files.newInputStream(file)) {
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                checksum.update(buffer, 0, length);
            }
        }
        return checksum.getValue() == entry.getCrc();
    }

    /** Deletes what killed starts have left. */
    private static void deleteAbandoned(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + PARTIAL)) {
            for (Path file : files) {
                if (file.toFile().lastModified() < System.currentTimeMillis() - ABANDONED_AFTER.toMillis()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
