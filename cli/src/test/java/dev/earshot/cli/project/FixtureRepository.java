package dev.earshot.cli.project;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A repository for tests of {@code earshot new}, which run before the real one is complete. The catalogue's sources
 * are real; every other file holds its own name.
 */
public final class FixtureRepository {
    private static Path shared;

    private FixtureRepository() {}

    /** One for all tests of this JVM, not to be changed. */
    public static synchronized Path shared() {
        if (shared == null) {
            shared =
                    in(Path.of("target", "repository-" + ProcessHandle.current().pid())
                            .toAbsolutePath());
        }
        return shared;
    }

    /** Fills the folder, and returns it. */
    public static Path in(Path folder) {
        try {
            put(folder, "earshot", ".pom");
            put(folder, "earshot-parent", ".pom");
            put(folder, "earshot-akka", ".pom");
            put(folder, "earshot-databind", ".pom");
            for (String module : List.of(
                    "specs",
                    "rounds-runtime",
                    "verifier",
                    "protocols",
                    "experiments",
                    "replicated-log",
                    "cli",
                    "maven-plugin")) {
                for (String suffix : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
                    put(folder, "earshot-" + module, suffix);
                }
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The version of this Earshot. */
    public static String version() {
        return ProjectTemplates.version();
    }

    /** The path of a file in a repository. */
    public static String path(String artifact, String suffix) {
        return "dev/earshot/" + artifact + "/" + version() + "/" + artifact + "-" + version() + suffix;
    }

    private static void put(Path folder, String artifact, String suffix) throws IOException {
        Path file = folder.resolve(path(artifact, suffix));
        byte[] content = (artifact + suffix).equals("earshot-protocols-sources.jar")
                ? catalogue()
                : (artifact + suffix).getBytes(StandardCharsets.UTF_8);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        try {
            Files.writeString(
                    Path.of(file + ".sha1"),
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] catalogue() throws IOException {
        Path sources = Path.of("../protocols/src/main/java");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes);
                Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(sources.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }
}
