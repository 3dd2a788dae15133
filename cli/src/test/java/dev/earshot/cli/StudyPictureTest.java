package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plots in the README and the manual are what their studies measure; {@code -Dgolden.update=true} draws them again. */
class StudyPictureTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"pictures/study.yaml, study.svg", "examples/experiments/learning/learning.yaml, learning.svg"})
    void a_picture_is_the_main_plot_of_its_study(String file, String picture) throws IOException {
        Path study = Repository.root().resolve("docs").resolve(file);
        Ran ran = Ran.in(folder, "experiment", study.toString(), "--out", "out");
        assertThat(ran.exit()).as(ran.err()).isZero();
        String plot = Files.readString(folder.resolve("out/plots/main.svg"));

        Golden.compare(
                Repository.root().resolve("docs/pictures").resolve(picture).toString(), plot);
        assertThat(plot)
                .as("a background of its own, for dark pages")
                .contains("<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>");
    }
}
