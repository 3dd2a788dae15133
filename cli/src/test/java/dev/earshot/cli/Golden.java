package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Texts that a person reads, kept in files; {@code -Dgolden.update=true} rewrites them. */
final class Golden {
    private Golden() {}

    /** The text without the hashes of class files and their origins, which {@link OwnClassTest} covers. */
    static String hashless(String text) {
        return text.replaceAll("classes [0-9a-f]{12} from .+", "classes <hash>");
    }

    /** Compares; hashes of class files, which differ between compilers, are left out. */
    static void compare(String name, String text) {
        String actual = hashless(text);
        Path file = Repository.root().resolve("cli/src/test/golden").resolve(name);
        try {
            if (Boolean.getBoolean("golden.update")) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, actual);
            }
            assertThat(actual).as("golden file %s", file).isEqualTo(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("golden file " + file + " cannot be read; -Dgolden.update=true makes it", e);
        }
    }
}
