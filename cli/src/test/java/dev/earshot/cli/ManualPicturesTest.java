package dev.earshot.cli;

import static dev.earshot.specs.lockstep.Scenario.heard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.report.diagram.RunView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pictures of runs in docs/pictures show what the code does; {@code -Dgolden.update=true} draws them again. */
class ManualPicturesTest {
    private static final Path PICTURES = Repository.root().resolve("docs/pictures");

    @Test
    void the_phase_is_a_run_of_last_voting() throws IOException {
        List<HeardOfSets> phase = List.of(
                HeardOfSets.of(heard(0, 2), heard(), heard()),
                HeardOfSets.of(heard(0), heard(0), heard(0)),
                HeardOfSets.of(heard(0, 1, 2), heard(), heard()),
                HeardOfSets.of(heard(0), heard(0), heard()));
        Schedule schedule =
                new Schedule(LastVoting.class.getName(), Map.of(), List.of(3, 1, 2), List.of(), List.of(), phase);

        RunView run = RunView.execute(Protocol.of(LastVoting<Integer>::new), schedule);

        assertDrawn("phase.svg", HeardOfPicture.of(run, "A phase of LastVoting with its heard-of sets"));
    }

    @Tag("medium")
    @Test
    void the_step_of_the_tutorial_is_a_counterexample_to_induction(@TempDir Path folder) throws IOException {
        Path source = Repository.root().resolve("docs/examples/tutorial/Window.java");
        Path trace = PICTURES.resolve("window.itf.json");

        Ran ran = Ran.in(folder, "replay", trace.toString(), source.toString(), "--picture", "window.svg");

        assertThat(ran.out()).contains("not_inductive=1", "same=true");
        assertDrawn("window.svg", Files.readString(folder.resolve("window.svg")));
    }

    private static void assertDrawn(String name, String svg) throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PICTURES.resolve(name), svg);
        }
        assertThat(Files.readString(PICTURES.resolve(name))).isEqualTo(svg);
    }
}
