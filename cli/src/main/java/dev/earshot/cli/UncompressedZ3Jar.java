package dev.earshot.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;

/**
 * Z3's native library in a jar without compression. Z3 copies the library from the class path at every start, and
 * inflating it takes most of that time. The manifest of the command line names this jar first; while it is missing,
 * the library comes from Z3's own jar.
 */
@NullMarked
final class UncompressedZ3Jar {
    /** A class archive records the times of its jars, so two first starts must write the same one. */
    private static final FileTime WRITTEN = FileTime.fromMillis(1_000_000_000_000L);

    private UncompressedZ3Jar() {}

    /** The folder of this machine's library in Z3's jar. */
    static String folder(String system, String processor) {
        return "com/microsoft/z3/" + (system.startsWith("Mac") ? "osx" : "linux") + "/"
                + (processor.equals("x86_64") ? "amd64" : processor) + "/";
    }

    /** Writes the jar with the files of this folder, unless it is there. It appears whole or not at all. */
    static void write(Path commandLine, String folder) throws IOException {
        List<Path> classPath = classPath(commandLine);
        Path unpacked = classPath.get(0);
        for (Path jar : classPath) {
            if (jar.getFileName().toString().startsWith("z3-turnkey-") && !Files.exists(unpacked)) {
                // containers that share the folder have equal process ids
                Path fresh = unpacked.resolveSibling(unpacked.getFileName() + "." + UUID.randomUUID());
                try {
                    copy(jar, folder, fresh);
                    Files.setLastModifiedTime(fresh, WRITTEN);
                    Files.move(fresh, unpacked, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    Files.deleteIfExists(fresh);
                }
            }
        }
    }

    private static List<Path> classPath(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            String named = file.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return List.of(named.split(" ")).stream().map(jar::resolveSibling).toList();
        }
    }

    private static void copy(Path from, String folder, Path to) throws IOException {
        try (ZipFile jar = new ZipFile(from.toFile());
                OutputStream file = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(file, 1 << 23))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().startsWith(folder) && !entry.isDirectory()) {
                    // with these the stream rejects content that is damaged
                    ZipEntry stored = new ZipEntry(entry.getName());
                    stored.setMethod(ZipEntry.STORED);
                    stored.setSize(entry.getSize());
                    stored.setCrc(entry.getCrc());
                    stored.setTime(WRITTEN.toMillis());
                    out.putNextEntry(stored);
                    try (InputStream content = jar.getInputStream(entry)) {
                        content.transferTo(out);
                    }
                    out.closeEntry();
                }
            }
        }
    }
}
