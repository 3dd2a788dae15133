package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.protocols.consensus.Paxos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project above the working directory has a wrong algorithm with a name of the catalogue. */
class ForeignProjectTest {
    private static final int STRANGER = 54_321;

    @TempDir
    Path folder;

    private Path below;

    @BeforeEach
    void make_a_project() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a file away");
        folder = folder.toRealPath();
        below = Files.createDirectory(folder.resolve("below"));
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Path source = StillSource.write(folder.resolve("src/main/java/own/Paxos.java"), text("Paxos", "2"));
        assertThat(Javac.run(List.of("-d", folder.resolve("target/classes").toString(), source.toString())))
                .isEmpty();
    }

    private void giveAway(String... paths) throws IOException {
        for (String path : paths) {
            Files.setAttribute(folder.resolve(path), "unix:uid", STRANGER);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pom.xml"})
    void it_is_ignored_if_its_folder_or_its_build_file_belongs_to_another_user(String path) throws IOException {
        giveAway(path);

        Ran ran = sample(below, "Paxos");

        assertThat(ran.err())
                .startsWith("warning: the project '" + folder + "' is ignored, since '" + folder.resolve(path)
                        + "' belongs to another user; to use it, work in its folder or give --classpath\n")
                .contains("'Paxos' may mean a class of the project", "or name " + Paxos.class.getName());
        assertExit(3, ran);
        assertThat(sample(below, Paxos.class.getName()).out()).contains(" from the catalogue");
        assertExit(1, sample(folder, "Paxos"));
    }

    @Test
    void it_counts_if_it_belongs_to_the_owner_of_the_working_directory_as_in_a_container() throws IOException {
        giveAway("", "pom.xml", "below");

        assertExit(1, sample(below, "Paxos"));
    }

    @Test
    void it_counts_if_it_belongs_to_the_user() throws IOException {
        giveAway("below");

        assertExit(1, sample(below, "Paxos"));
    }
}
