package dev.earshot.verifier.prove.cache;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.plumbing.Sha256;
import dev.earshot.verifier.prove.smt.Prover;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** A set of class files that includes all code that decides proofs and validation. */
public final class ProverCode {
    /**
     * All of the verifier and of what algorithms are made of: a list of the packages that matter would miss the next
     * one.
     */
    private static final Pattern CLASSES = Pattern.compile("dev/earshot/(specs|verifier)/.+\\.class");

    /** By which the library that reads class files is told from another version of it. */
    private static final String CLASS_READER = "org/objectweb/asm/ClassReader.class";

    /** A jar of up to so many bytes is read as it is, which is faster than unpacking it. */
    private static final long SMALL_JAR = 8 << 20;

    private static final int BLOCK = 1 << 16;

    private ProverCode() {}

    /**
     * A hash of their contents and the versions of the solver and the JVM, the same for the same build; empty where they cannot be read.
     */
    public static Optional<String> fingerprint() {
        return Known.FINGERPRINT;
    }

    /** Calculated once: what has been loaded stays as it is. */
    private static final class Known {
        static final Optional<String> FINGERPRINT = calculated();
    }

    private static Optional<String> calculated() {
        try {
            MessageDigest digest = Sha256.digest();
            digest.update(Prover.version().getBytes(StandardCharsets.UTF_8));
            for (String property : List.of("java.vm.vendor", "java.vm.version", "os.name", "os.arch")) {
                add(digest, property, System.getProperty(property, "").getBytes(StandardCharsets.UTF_8));
            }
            for (Path place : places(RoundProcess.class, ProverCode.class)) {
                Map<String, byte[]> classes = Files.isDirectory(place) ? inFolder(place) : inJar(place);
                if (classes.isEmpty()) {
                    return Optional.empty();
                }
                classes.forEach((name, content) -> add(digest, name, content));
            }
            try (InputStream reader = ProverCode.class.getClassLoader().getResourceAsStream(CLASS_READER)) {
                add(digest, CLASS_READER, reader.readAllBytes());
            }
            return Optional.of(HexFormat.of().formatHex(digest.digest()));
        } catch (IOException
                | URISyntaxException
                | IllegalArgumentException
                | java.nio.file.FileSystemNotFoundException e) {
            return Optional.empty();
        }
    }

    private static void add(MessageDigest digest, String name, byte[] content) {
        digest.update((name + " " + content.length + "\n").getBytes(StandardCharsets.UTF_8));
        digest.update(content);
    }

    /** The folders and jars from which the classes were loaded. */
    private static Set<Path> places(Class<?>... classes) throws URISyntaxException {
        Set<Path> places = new LinkedHashSet<>();
        for (Class<?> each : classes) {
            CodeSource source = each.getProtectionDomain().getCodeSource();
            if (source == null || source.getLocation() == null) {
                throw new IllegalArgumentException("it is not known where " + each + " is from");
            }
            places.add(Path.of(source.getLocation().toURI()));
        }
        return places;
    }

    private static Map<String, byte[]> inFolder(Path folder) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            String name = folder.relativize(file).toString().replace('\\', '/');
            if (CLASSES.matcher(name).matches()) {
                classes.put(name, Files.readAllBytes(file));
            }
        }
        return classes;
    }

    /**
     * Two checksums of each block. They tell builds apart as well as a hash does, and the JVM computes them natively
     * before it has compiled anything.
     */
    static byte[] checksums(byte[] content) {
        ByteBuffer sums = ByteBuffer.allocate(Integer.BYTES * (1 + 2 * (content.length / BLOCK + 1)));
        sums.putInt(content.length);
        for (int from = 0; from < content.length; from += BLOCK) {
            for (Checksum sum : List.of(new CRC32(), new CRC32C())) {
                sum.update(content, from, Math.min(BLOCK, content.length - from));
                sums.putInt((int) sum.getValue());
            }
        }
        return sums.array();
    }

    private static Map<String, byte[]> inJar(Path file) throws IOException {
        if (Files.size(file) <= SMALL_JAR) {
            return Map.of("jar", checksums(Files.readAllBytes(file)));
        }
        Map<String, byte[]> classes = new TreeMap<>();
        try (JarFile jar = new JarFile(file.toFile())) {
            for (JarEntry entry : jar.stream().toList()) {
                if (CLASSES.matcher(entry.getName()).matches()) {
                    try (InputStream content = jar.getInputStream(entry)) {
                        classes.put(entry.getName(), content.readAllBytes());
                    }
                }
            }
        }
        return classes;
    }
}
