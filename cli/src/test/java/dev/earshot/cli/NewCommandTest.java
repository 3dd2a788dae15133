package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewCommandTest {
    @TempDir
    Path folder;

    @BeforeEach
    void name_the_repository() {
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
    }

    @AfterEach
    void forget_the_repository() {
        System.clearProperty("earshot.repository");
    }

    @Tag("medium")
    @Test
    void a_new_project_has_an_algorithm_whose_claims_are_all_proved() throws IOException {
        Ran made = Ran.in(folder, "new", "vote", "--package", "org.acme.votes");

        assertThat(made.err()).isEmpty();
        assertThat(made.exit()).isZero();
        Path source = folder.resolve("vote/src/main/java/org/acme/votes/TwoThirdsVote.java");
        assertThat(source).content().startsWith("package org.acme.votes;\n").doesNotContain("region");
        Path classes = Javac.compiled(folder, "org.acme.votes.TwoThirdsVote", Files.readString(source));
        Ran verified = Ran.in(folder, "verify", "org.acme.votes.TwoThirdsVote", "--classpath", classes.toString());
        assertThat(verified.out()).contains("refuted=0 unknown=0");
        assertThat(verified.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"--name=Ballot, 28", "--from=EIGByz, 28", "--gradle, 30"})
    void no_template_leaves_a_gap(String option, int count) throws IOException {
        Ran.in(folder, "new", "vote", option);

        try (Stream<Path> files = Files.walk(folder.resolve("vote"))) {
            List<Path> texts = files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().contains(".earshot/repository"))
                    .toList();
            assertThat(texts).hasSize(count);
            assertThat(texts)
                    .allSatisfy(file -> assertThat(file)
                            .content()
                            .isNotBlank()
                            .doesNotContainPattern("@[a-z]+@")
                            .doesNotContain("project.version"));
        }
    }

    @Test
    void nothing_is_written_where_there_is_something_already() throws IOException {
        Files.createDirectories(folder.resolve("full"));
        Files.writeString(folder.resolve("full/pom.xml"), "mine");
        Files.writeString(folder.resolve("file"), "mine");

        assertThat(Ran.in(folder, "new", "full").err())
                .isEqualTo("error: full is not empty; name a folder that is"
                        + " empty or not there yet, or give --add to put Earshot into that project\n");
        assertThat(Ran.in(folder, "new", "file").err())
                .isEqualTo("error: file is a file; name a folder that is empty or not there yet\n");
        assertThat(folder.resolve("full/pom.xml")).content().isEqualTo("mine");
    }

    @Test
    void a_package_that_java_does_not_allow_is_refused() {
        Ran ran = Ran.in(folder, "new", "vote", "--package", "Org Example");

        assertThat(ran.err()).startsWith("error: --package is 'Org Example', which is not a package name;");
        assertThat(ran.exit()).isEqualTo(3);
        assertThat(folder.resolve("vote")).doesNotExist();
    }
}
