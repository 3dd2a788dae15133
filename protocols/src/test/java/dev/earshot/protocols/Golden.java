package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.explore.answer.Exploration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Texts that a person reads, kept beside the tests; {@code -Dgolden.update=true} rewrites them. */
public final class Golden {
    private static final Path FOLDER = Path.of("src/test/resources/dev/earshot/protocols");

    private Golden() {}

    /** Whether the files are rewritten rather than compared. */
    public static boolean isUpdated() {
        return Boolean.getBoolean("golden.update");
    }

    /** The text is that of the file, which becomes so if files are updated. */
    public static void assertSame(String name, String actual) {
        if (isUpdated()) {
            write(name, actual);
        }
        assertThat(actual).as("compared with " + FOLDER.resolve(name)).isEqualTo(String.join("\n", lines(name)) + "\n");
    }

    /** Whether there is such a file yet. */
    public static boolean exists(String name) {
        return Files.exists(FOLDER.resolve(name));
    }

    /** The lines of the file. */
    public static List<String> lines(String name) {
        return lines(FOLDER.resolve(name));
    }

    /** The lines of an algorithm's golden proof, for the tests of any module. */
    public static List<String> proofOf(Entry entry) {
        return lines(Path.of("../protocols").resolve(FOLDER).resolve("proofs/" + entry.name() + ".txt"));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException("golden file " + file, e);
        }
    }

    /** Makes the text that of the file. */
    public static void write(String name, String text) {
        try {
            Path file = FOLDER.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("golden file " + FOLDER.resolve(name), e);
        }
    }

    /** The verdicts are those that the page of an algorithm without a proof shows. */
    public static void assertExplored(String algorithm, String parameters, Exploration found) {
        assertSame(
                "explored/" + algorithm + ".txt",
                found.strength() + " " + parameters + "\n"
                        + found.summary().claims().stream()
                                .map(claim -> claim.outcome() + "  " + claim.claim() + "\n")
                                .collect(Collectors.joining()));
    }
}
