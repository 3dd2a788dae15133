package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/** A release, with its frozen files. */
enum FrozenRelease {
    FIRST("8e09b3b"),
    SECOND("20329b77"),
    THIRD("0.2.0"),
    FOURTH("0.3.0"),
    FIFTH("0.4.0"),
    SIXTH("0.5.0"),
    SEVENTH("0.6.0"),
    EIGHTH("0.7.0"),
    NINTH("0.8.0"),
    TENTH("0.9.0"),
    ELEVENTH("0.10.0");

    /** The only one whose manual and projects are frozen too. */
    static final FrozenRelease PREVIOUS = ELEVENTH;

    private static final Map<FrozenRelease, Path> COMPILED = new ConcurrentHashMap<>();

    private final String name;

    FrozenRelease(String name) {
        this.name = name;
    }

    String version() {
        return name;
    }

    Path file(String path) {
        return Path.of("src/test/resources/releases", name, path).toAbsolutePath();
    }

    /** Copies a file or a folder, for a test that writes to it. */
    Path copy(String path, Path into) throws IOException {
        Path from = file(path);
        Path to = into.resolve(from.getFileName());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path each : files.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)));
            }
        }
        return to;
    }

    /** Unpacks one top folder of an archive, and returns it. */
    Path unpack(String archive, String top, Path into) throws IOException {
        try (ZipFile zip = new ZipFile(file(archive).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().startsWith(top + "/")) {
                    Path file = into.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.write(file, zip.getInputStream(entry).readAllBytes());
                }
            }
        }
        return into.resolve(top);
    }

    /** The folder of all its sources, compiled against the current code; once for all tests. */
    synchronized Path compiled() throws IOException {
        if (!COMPILED.containsKey(this)) {
            COMPILED.put(this, compile("sources"));
        }
        return COMPILED.get(this);
    }

    /** Compiles the sources in one of its folders against the current code, and returns the folder of the classes. */
    Path compile(String sources) throws IOException {
        Path classes = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "release-");
        List<String> arguments = new ArrayList<>(List.of(
                "-g",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                System.getProperty("java.class.path")));
        try (Stream<Path> files = Files.walk(file(sources))) {
            files.map(Path::toString).filter(it -> it.endsWith(".java")).forEach(arguments::add);
        }
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler().run(null, said, said, arguments.toArray(String[]::new));
        assertThat(exit).as(said.toString(StandardCharsets.UTF_8)).isZero();
        return classes;
    }

    /** What a program in {@code sources/library} returned with this release. */
    List<String> returned(String program) throws IOException {
        return Files.readAllLines(file("sources/library/" + program + ".txt"));
    }

    /** Runs a program in {@code sources/library} that takes a path, from these class files. */
    @SuppressWarnings("unchecked")
    static List<String> run(Path classes, String program, Path given) throws Exception {
        try (URLClassLoader loader = loader(classes)) {
            Object made =
                    loader.loadClass("library." + program).getConstructor().newInstance();
            return ((Function<Path, List<String>>) made).apply(given);
        }
    }

    static URLClassLoader loader(Path place) throws IOException {
        return new URLClassLoader(new URL[] {place.toUri().toURL()}, FrozenRelease.class.getClassLoader());
    }
}
