package dev.earshot.cli.project;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/** Earshot's own Maven artifacts, in the file repository that comes with this installation. */
@NullMarked
record BundledArtifacts(Path repository) {
    private static final List<String> POMS = List.of("earshot", "earshot-parent", "earshot-akka", "earshot-databind");
    private static final String CATALOGUE = "earshot-protocols";
    private static final String SOURCES = "-sources.jar";
    private static final List<String> MODULES = List.of(
            "earshot-specs",
            "earshot-rounds-runtime",
            "earshot-verifier",
            CATALOGUE,
            "earshot-experiments",
            "earshot-replicated-log",
            "earshot-cli",
            "earshot-maven-plugin");

    /** The repository that the launcher names, else the one beside the running jar, else that of the clone. */
    static BundledArtifacts find(Console console) {
        return new BundledArtifacts(LauncherScript.repository()
                .map(named -> console.resolve(Path.of(named)))
                .orElseGet(
                        () -> near(ClassOrigin.location(BundledArtifacts.class).orElse(console.directory()))));
    }

    static Path near(Path jar) {
        Path installed = jar.resolveSibling("repository");
        Path ofClone = jar.resolveSibling("../../target/repository").normalize();
        boolean inClone = Files.exists(jar.resolveSibling("../pom.xml"));
        return inClone && !Files.isDirectory(installed) ? ofClone : installed;
    }

    /**
     * The poms, jars and source jars with their checksums, by their paths in the repository. Javadoc is left out: it
     * is large, and an IDE shows it from the sources.
     *
     * @throws InputException if one is missing or damaged
     */
    Map<String, byte[]> files() {
        Map<String, byte[]> files = new LinkedHashMap<>();
        POMS.forEach(pom -> add(files, path(pom, ".pom")));
        for (String module : MODULES) {
            List.of(".pom", ".jar", SOURCES).forEach(suffix -> add(files, path(module, suffix)));
        }
        return files;
    }

    private void add(Map<String, byte[]> files, String path) {
        byte[] content = checked(path);
        files.put(path, content);
        files.put(path + ".sha1", sha1(content).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * The source of a class of the catalogue.
     *
     * @throws InputException if it is missing or damaged
     */
    String source(Class<?> type) {
        String jar = path(CATALOGUE, SOURCES);
        String file = type.getName().replace('.', '/') + ".java";
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(checked(jar)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(file)) {
                    return new String(zip.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
                }
            }
        } catch (IOException e) {
            throw broken(jar, "cannot be read: " + Recordings.why(e));
        }
        throw broken(jar, "has no " + file);
    }

    private static String path(String artifact, String suffix) {
        String version = ProjectTemplates.version();
        return "dev/earshot/" + artifact + "/" + version + "/" + artifact + "-" + version + suffix;
    }

    private byte[] checked(String path) {
        byte[] content = read(path);
        if (!new String(read(path + ".sha1"), StandardCharsets.US_ASCII).startsWith(sha1(content))) {
            throw broken(path, "does not match its checksum");
        }
        return content;
    }

    private byte[] read(String path) {
        try {
            return Files.readAllBytes(repository.resolve(path));
        } catch (IOException e) {
            throw broken(path, "cannot be read: " + Recordings.why(e));
        }
    }

    private InputException broken(String path, String problem) {
        return new InputException("'" + repository.resolve(path) + "' " + problem
                + "; a project needs a copy of Earshot's artifacts, so install Earshot again, or in a clone run"
                + " mvn -Parchive -DskipTests package");
    }

    private static String sha1(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-1", e);
        }
    }
}
