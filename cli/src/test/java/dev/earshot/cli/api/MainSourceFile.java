package dev.earshot.cli.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of main code. The mark {@code @Api} is read here, as class files do not have it.
 *
 * @param name as in {@code dev/earshot/specs/Spec}
 */
record MainSourceFile(String module, String name, String text) {
    /** The root of the repository; tests run in the folder of their module. */
    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    /** The modules that have an API. */
    static final List<String> LIBRARIES = List.of("specs", "rounds-runtime", "verifier", "protocols", "replicated-log");

    /** The modules that have a {@code module-info.java}. */
    static final List<String> MODULES =
            Stream.concat(LIBRARIES.stream(), Stream.of("experiments")).toList();

    /** All files of these modules and the command line. */
    static final List<MainSourceFile> ALL = Stream.concat(MODULES.stream(), Stream.of("cli"))
            .flatMap(module -> of(module).stream())
            .toList();

    private static List<MainSourceFile> of(String module) {
        Path sources = ROOT.resolve(module).resolve("src/main/java");
        return files(sources, ".java").stream()
                .map(file -> new MainSourceFile(
                        module,
                        sources.relativize(file).toString().replace('\\', '/').replaceFirst("\\.java$", ""),
                        read(file)))
                .toList();
    }

    /** The packages marked {@code @Api}, as in {@code dev/earshot/specs}. */
    static Set<String> apiPackages() {
        return ALL.stream()
                .filter(source -> source.name().endsWith("/package-info") && source.has("@Api"))
                .map(MainSourceFile::folder)
                .collect(Collectors.toSet());
    }

    /** The files in these packages that are not marked {@code @Internal}. */
    static List<MainSourceFile> api() {
        Set<String> packages = apiPackages();
        return ALL.stream()
                .filter(source -> packages.contains(source.folder()) && !source.has("@Internal"))
                .toList();
    }

    static List<Path> files(Path folder, String suffix) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String folder() {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    boolean has(String line) {
        return text.contains("\n" + line + "\n");
    }
}
