package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A call of a method of {@code Object} is the same through an interface. The frozen jars hold {@code Compared.java.txt} as
 * javac 17 and 25 compile it, and a version in which a lambda calls {@code hashCode} in place of {@code toString}.
 */
@NullMarked
class CompilersIdentityTest {
    private static final int ORIGINAL = 0;
    private static final int EDITED = 1;

    @TempDir
    Path folder;

    private Identity builtBy(int javac, int version) throws IOException, ReflectiveOperationException {
        Path jar = Files.write(
                Files.createTempFile(folder, "build", ".jar"), Auctions.resource("javac-" + javac + ".jar"));
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            return Auctions.identity(loader, version);
        }
    }

    /** What Earshot 0.10.0 stores and sends for the original. */
    private static Identity frozen(int javac) throws IOException {
        return Identity.read(Auctions.resource("javac-" + javac + ".identity"));
    }

    @Test
    void builds_by_both_compilers_fit() throws Exception {
        Identity earlier = builtBy(17, ORIGINAL);
        Identity later = builtBy(25, ORIGINAL);

        assertThat(later.entries().get("instructions-1"))
                .isNotEqualTo(earlier.entries().get("instructions-1"));
        assertThat(later.difference(earlier)).isEmpty();
        assertThat(earlier.difference(later)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 25})
    void a_build_keeps_every_entry_that_the_previous_release_compares(int javac) throws Exception {
        Identity today = builtBy(javac, ORIGINAL);

        assertThat(today.entries()).containsAllEntriesOf(frozen(javac).entries());
        assertThat(today.difference(frozen(javac))).isEmpty();
    }

    @Test
    void a_stored_identity_of_javac_17_fits_a_rebuild_at_once() throws Exception {
        assertThat(builtBy(25, ORIGINAL).difference(frozen(17))).isEmpty();
    }

    /** Its hash names interfaces, which the class files of javac 17 do not. */
    @Test
    void one_of_javac_25_does_so_once_its_own_build_has_taken_it_over() throws Exception {
        Identity takenOver = builtBy(25, ORIGINAL).after(frozen(25));

        assertThat(builtBy(17, ORIGINAL).difference(Identity.read(takenOver.bytes())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"17, 17", "17, 25", "25, 17", "25, 25"})
    void an_edit_is_refused_with_either_compiler(int before, int after) throws Exception {
        Identity edited = builtBy(after, EDITED);

        assertThat(edited.difference(builtBy(before, ORIGINAL)).orElseThrow()).contains("other instructions");
        assertThat(edited.difference(frozen(before)).orElseThrow()).contains("other instructions");
    }
}
