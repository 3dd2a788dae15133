package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** NOTICE against the jars of the command line. Tests run before these are copied, so the class path stands in. */
class NoticeTest {
    private static final Pattern NOT_BUNDLED = Pattern.compile(
            "(earshot|junit|opentest4j|open-test|apiguardian|assertj|byte-buddy"
                    + "|selenium|opentelemetry|guava|failureaccess|listenablefuture|j2objc|error_prone_annotations"
                    + "|auto-service|annotations"
                    + "|jedis|commons-pool2|gson|json|redis-authx-core"
                    + "|japicmp|javassist|jakarta"
                    + "|archunit|json-schema-validator|itu|java-sarif|ecj|surefire|maven|plexus|org\\.eclipse\\.sisu)\\b.*");

    private record Library(String name, String licence, List<String> jars) {}

    private static List<Library> named() throws IOException {
        return Files.readAllLines(Repository.root().resolve("NOTICE")).stream()
                .dropWhile(line -> !line.startsWith("library "))
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.split(" {2,}", -1))
                .map(cells -> new Library(cells[0], cells[1], List.of(cells[2].split(" ", -1))))
                .toList();
    }

    private static List<String> bundled() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar"))
                .map(entry -> Path.of(entry).getFileName().toString())
                .filter(NOT_BUNDLED.asMatchPredicate().negate())
                .toList();
    }

    private static boolean covers(String pattern, String jar) {
        return jar.matches(pattern.replace("*", ".*") + "-[0-9.]+(Final)?\\.jar");
    }

    @Test
    void every_bundled_jar_is_named() throws IOException {
        List<String> patterns =
                named().stream().flatMap(library -> library.jars().stream()).toList();

        assertThat(bundled())
                .isNotEmpty()
                .allSatisfy(jar -> assertThat(patterns).as(jar).anyMatch(pattern -> covers(pattern, jar)));
    }

    @Test
    void every_named_library_is_bundled_and_has_a_licence() throws IOException {
        for (Library library : named()) {
            assertThat(library.licence()).as(library.name()).containsPattern("^(Apache|BSD|CC0|EPL|ISC|MIT|MPL)\\b");
            library.jars().forEach(pattern -> assertThat(bundled()).as(pattern).anyMatch(jar -> covers(pattern, jar)));
        }
    }
}
