package dev.earshot.cli.corpus;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Earshot that answers: this checkout, or the jar of a release.
 *
 * @param column where the table has its answers
 * @param revision changes with its code, and not with tests, documents or the table
 */
record VerifierBuild(String column, String classPath, String revision) {
    private static final Pattern VERIFIER_JAR = Pattern.compile("earshot-verifier-(\\d+\\.\\d+\\.\\d+)\\.jar");

    /** The code on the class path of this JVM. */
    static VerifierBuild current() throws IOException {
        String classPath = System.getProperty("java.class.path");
        List<Path> code = Stream.of(classPath.split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(VerifierBuild::decidesAnswers)
                .sorted()
                .toList();
        return new VerifierBuild(CorpusRow.TODAY, classPath, Fingerprint.of(code));
    }

    /** @param jar the {@code earshot-cli.jar} of a release, with its folder {@code lib} beside it */
    static VerifierBuild release(Path jar) throws IOException {
        Path libraries = jar.resolveSibling("lib");
        if (!Files.isRegularFile(jar) || !Files.isDirectory(libraries)) {
            throw new IllegalArgumentException(
                    "'" + jar + "' is no earshot-cli.jar with a folder lib beside it; .ci/previous-release builds one");
        }
        List<Path> code;
        try (Stream<Path> files = Files.list(libraries)) {
            code = Stream.concat(Stream.of(jar), files.filter(VerifierBuild::decidesAnswers))
                    .sorted()
                    .toList();
        }
        String version = code.stream()
                .map(file -> VERIFIER_JAR.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + libraries + "' has no verifier of a release"));
        return new VerifierBuild(version, jar + File.pathSeparator + testClasses(), Fingerprint.of(code));
    }

    boolean isCurrent() {
        return column.equals(CorpusRow.TODAY);
    }

    private static boolean decidesAnswers(Path entry) {
        String name = String.valueOf(entry.getFileName());
        return name.equals("classes")
                || name.startsWith("z3")
                || (name.startsWith("earshot-") && !name.endsWith("-tests.jar"));
    }

    private static Path testClasses() {
        try {
            return Path.of(VerifierProcessMain.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
