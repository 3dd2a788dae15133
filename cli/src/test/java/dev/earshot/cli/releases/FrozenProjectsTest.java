package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The projects that {@code earshot new} made with the previous release are upgraded, compile, and pass their tests. */
class FrozenProjectsTest {
    private static final FrozenRelease RELEASE = FrozenRelease.PREVIOUS;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"project-pom.xml, projects/voting", "project-akka-pom.xml, projects/seats"})
    void the_upgrade_of_a_generated_project_changes_only_the_version_in_its_pom(String name, String sources)
            throws IOException {
        String released = Files.readString(RELEASE.file(name));
        Path pom = Files.writeString(folder.resolve("pom.xml"), released);
        RELEASE.copy(sources, Files.createDirectories(folder.resolve("src/test/java")));

        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
        try {
            CommandResult ran = CommandResult.in(folder, "new", "--upgrade", ".");

            assertThat(ran.exit()).as(ran.err()).isZero();
            assertThat(ran.out()).contains("which had " + RELEASE.version()).doesNotContain("Add to", "So that");
        } finally {
            System.clearProperty("earshot.repository");
        }
        assertThat(pom)
                .hasContent(released.replace(">" + RELEASE.version() + "<", ">" + FixtureRepository.version() + "<"));
    }

    @Tag("medium")
    @Test
    void the_generated_project_proves_its_algorithm() throws Exception {
        assertThat(JUnitRun.passed(RELEASE.compile("projects/voting"), "org.example.TwoThirdsVoteTest"))
                .anyMatch(test -> test.contains("agreement"));
    }

    @Tag("slow")
    @Test
    void the_generated_akka_application_proves_its_algorithm() throws Exception {
        assertThat(JUnitRun.passed(RELEASE.compile("projects/seats"), "org.example.MyLastVotingTest"))
                .anyMatch(test -> test.contains("agreement"));
    }

    @Tag("medium")
    @Test
    void the_generated_akka_application_passes_its_tests() throws Exception {
        Path classes = RELEASE.compile("projects/seats");
        RELEASE.copy("projects/seats/application.conf", classes);

        assertThat(JUnitRun.passed(classes, "org.example.SeatsTest")).hasSize(6);
    }
}
