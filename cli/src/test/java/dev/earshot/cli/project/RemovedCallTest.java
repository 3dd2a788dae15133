package dev.earshot.cli.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemovedCallTest {
    private static final String FILE =
            Path.of("votes/src/test/java/com/target/VoteTest.java").toString();

    /** Its letter is no UTF-8. */
    private static final String HEAD = "// größe\r\npackage com.target;\r\n";

    @TempDir
    Path folder;

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        return Files.writeString(folder.resolve(file), text, ISO_8859_1);
    }

    private ProjectFolder.Upgrade upgrade() throws IOException {
        write("pom.xml", Files.readString(Path.of("src/test/resources/releases/0.10.0/project-pom.xml")));
        return new ProjectFolder(folder, Path.of("shop"))
                .upgrade(BuildTool.MAVEN, new BundledArtifacts(FixtureRepository.shared()));
    }

    static Stream<Arguments> chains() {
        return Stream.of(
                Arguments.of(
                        "beside(V.class).requireProvedConstructors().obligations();", "beside(V.class).obligations();"),
                Arguments.of(
                        "beside(V.class)\r\n  .requireProvedConstructors()\r\n  .obligations();",
                        "beside(V.class)\r\n  .obligations();"),
                Arguments.of("all().requireProvedConstructors().except(V.class, why);", "all().except(V.class, why);"),
                Arguments.of("all.requireProvedConstructors( ).obligations(); // $1", "all.obligations(); // $1"),
                Arguments.of(
                        "beside(V.class) // (all)\n  .requireProvedConstructors().obligations();",
                        "beside(V.class) // (all)\n  .obligations();"));
    }

    @ParameterizedTest
    @MethodSource("chains")
    void a_call_in_a_chain_is_removed_and_every_other_byte_stays(String before, String after) throws IOException {
        Path source = write(FILE, HEAD + before);

        ProjectFolder.Upgrade done = upgrade();

        assertThat(source).hasBinaryContent((HEAD + after).getBytes(ISO_8859_1));
        assertThat(done.edited()).contains(FILE);
        assertThat(done.advice()).doesNotContain("Delete");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "all.requireProvedConstructors();",
                "(f ? a : b).requireProvedConstructors();",
                "new Own().requireProvedConstructors().strict();",
                "map(Algorithms::requireProvedConstructors);"
            })
    void any_other_call_stays_and_its_file_is_named(String code) throws IOException {
        Path source = write(FILE, HEAD + code);

        assertThat(upgrade().advice())
                .endsWith("\nDelete any call of Algorithms.requireProvedConstructors() from " + FILE
                        + "; that check is always made.\n");
        assertThat(source).hasBinaryContent((HEAD + code).getBytes(ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEAD + "// a().requireProvedConstructors().obligations()",
                HEAD + "String s = \"a().requireProvedConstructors().obligations()\";"
            })
    void comments_and_strings_stay(String text) throws IOException {
        Path source = write(FILE, text);

        ProjectFolder.Upgrade done = upgrade();

        assertThat(source).hasBinaryContent(text.getBytes(ISO_8859_1));
        assertThat(done.edited()).doesNotContain(FILE);
        assertThat(done.advice()).doesNotContain("Delete");
    }

    @Test
    void a_link_stays_a_link() throws IOException {
        Path shared = write(".shared/VoteTest.java", HEAD + "a().requireProvedConstructors().obligations();");
        Path link = Files.createSymbolicLink(folder.resolve("VoteTest.java"), shared);

        assertThat(upgrade().advice()).contains("requireProvedConstructors() from VoteTest.java");
        assertThat(link).isSymbolicLink();
    }
}
