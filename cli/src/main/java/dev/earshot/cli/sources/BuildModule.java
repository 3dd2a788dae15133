package dev.earshot.cli.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One module, as its build describes it. Maven's goal and Gradle's task write a file for each, whose lines have the word
 * {@code classes}, {@code sources} or {@code library}, a tab, and an absolute path.
 *
 * @param classes the folder into which it is compiled
 * @param sources the roots of its main sources; only Maven names them
 * @param libraries the jars and folders that it uses, also those of other modules, but not Earshot's
 */
record BuildModule(Path classes, List<Path> sources, List<Path> libraries) {
    static BuildModule read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return new BuildModule(
                paths("classes", lines).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException("'" + file + "' names no folder of classes")),
                paths("sources", lines),
                // a build also lists poms, and folders that it has had no reason to make
                paths("library", lines).stream()
                        .filter(it -> Files.isDirectory(it) || (it.toString().endsWith(".jar") && Files.exists(it)))
                        .toList());
    }

    private static List<Path> paths(String word, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(word + "\t"))
                .map(line -> Path.of(line.substring(word.length() + 1)).normalize())
                .distinct()
                .toList();
    }
}
