package dev.earshot.cli.corpus;

import dev.earshot.cli.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the code of an input is.
 *
 * @param protocol the argument of {@code verify}
 * @param files what must be compiled; nothing for an algorithm of the catalogue
 */
record InputSource(String protocol, List<Path> files) {
    static final String CATALOGUE = "catalogue/";
    static final String REPORTED_BUGS = "reported-bugs/";
    static final Path CORPUS_FOLDER = Repository.root().resolve("corpus");
    static final Path REPORTED_FOLDER =
            Repository.root().resolve("protocols/src/test/java/dev/earshot/protocols/reported");

    private static final Pattern PACKAGE = Pattern.compile("(?m)^package +([\\w.]+) *;");

    InputSource {
        files = List.copyOf(files);
    }

    static InputSource of(CorpusRow row) throws IOException {
        if (row.input().startsWith(CATALOGUE)) {
            return new InputSource(row.simpleName(), List.of());
        }
        boolean isReported = row.input().startsWith(REPORTED_BUGS);
        Path file = isReported
                ? REPORTED_FOLDER.resolve(row.simpleName() + ".java")
                : CORPUS_FOLDER.resolve(row.input() + ".java");
        Matcher declared = PACKAGE.matcher(Files.readString(file));
        // several reported bugs are variants of RaftServer
        Stream<Path> shared = isReported ? Stream.of(REPORTED_FOLDER.resolve("RaftServer.java")) : Stream.empty();
        return new InputSource(
                (declared.find() ? declared.group(1) + "." : "") + row.simpleName(),
                Stream.concat(Stream.of(file), shared).toList());
    }
}
