package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Finds the class files of folders and jars that contain the name of one of some classes. It parses and loads none. */
final class MentioningClasses {
    private static final String SUFFIX = ".class";

    private final List<String> wanted;
    private final Set<Path> seen = new HashSet<>();
    private final Set<String> found = new TreeSet<>();

    private MentioningClasses(Collection<String> names) {
        // the bytes of a file are searched as characters of ISO 8859-1
        this.wanted = names.stream()
                .map(name -> name.replace('.', '/').getBytes(StandardCharsets.UTF_8))
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                .toList();
    }

    /**
     * Their binary names, in order.
     *
     * @throws ProtocolException if a place cannot be read
     */
    static Set<String> in(Collection<Path> places, Collection<String> names) {
        MentioningClasses search = new MentioningClasses(names);
        places.forEach(search::search);
        return search.found;
    }

    private void search(Path place) {
        if (!seen.add(place.toAbsolutePath().normalize())) {
            return;
        }
        try {
            if (Files.isDirectory(place)) {
                searchFolder(place);
            } else if (Files.isRegularFile(place)) {
                searchJar(place);
            }
        } catch (IOException e) {
            throw new ProtocolException(
                    place + " cannot be searched for claims: " + e.getMessage() + "; repair it, or build it again", e);
        }
    }

    private void searchFolder(Path folder) throws IOException {
        for (String file : ProtocolScanner.inFolder(folder)) {
            if (isClass(file)) {
                try {
                    add(file, Files.readAllBytes(folder.resolve(file)));
                } catch (NoSuchFileException e) {
                    // a broken link, from which no class can be loaded
                }
            }
        }
    }

    private void searchJar(Path file) throws IOException {
        ZipFile opened;
        try {
            opened = new ZipFile(file.toFile());
        } catch (ZipException e) {
            // no loader finds classes in it; the launcher of source files gives the source as their place
            return;
        }
        try (ZipFile jar = opened) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (isClass(entry.getName())) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        add(entry.getName(), in.readAllBytes());
                    }
                }
            }
        }
        ProtocolScanner.addedBy(file).forEach(this::search);
    }

    private static boolean isClass(String file) {
        return file.endsWith(SUFFIX) && !file.endsWith("-info" + SUFFIX) && !file.startsWith("META-INF/");
    }

    private void add(String file, byte[] content) {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (wanted.stream().anyMatch(text::contains)) {
            found.add(file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'));
        }
    }
}
