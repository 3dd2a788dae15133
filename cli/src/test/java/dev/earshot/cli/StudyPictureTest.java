package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plot in the README and the manual is what its study measures; {@code -Dgolden.update=true} draws it again. */
class StudyPictureTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void the_picture_is_the_main_plot_of_the_study_of_timeouts() throws IOException {
        Path study = Repository.root().resolve("docs/pictures/study.yaml");
        Ran ran = Ran.in(folder, "experiment", study.toString(), "--out", "out");
        assertThat(ran.exit()).as(ran.err()).isZero();
        String plot = Files.readString(folder.resolve("out/plots/main.svg"));

        Golden.compare(Repository.root().resolve("docs/pictures/study.svg").toString(), plot);
        assertThat(plot)
                .as("a background of its own, for dark pages")
                .contains("<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>");
    }
}
