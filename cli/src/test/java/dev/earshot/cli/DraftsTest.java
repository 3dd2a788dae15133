package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.corpus.CorpusSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Untouched first drafts, which a model wrote with the README and the tutorial at hand. */
@Tag("heavy")
class DraftsTest {
    private static final Map<String, String> PARAMETERS = Map.of(
            "FlexiblePaxosDraft",
            " -P q1=2 -P q2=2",
            "ThresholdRuleDraft",
            " -P t=2 -P e=2",
            "FloodSetDraft",
            " -P f=1");

    /** The first is cut after five rounds, and the others have more than 300,000 states. */
    private static final List<String> UNFINISHED = List.of("MidpointDraft", "SynodDraft", "ViewstampedDraft");

    @TempDir
    Path folder;

    @Test
    void drafts_run_are_read_and_are_explored() throws IOException {
        List<String> unread = new ArrayList<>();

        for (Path file : CorpusSources.ofOrigin("first-drafts").values()) {
            String name = file.getFileName().toString().replace(".java", "");
            String draft = name + PARAMETERS.getOrDefault(name, "") + " --classpath "
                    + folder.relativize(Javac.compiled(folder, name, Files.readString(file)));

            assertThat(ask("simulate --n 3 --synchronous " + draft).out())
                    .as(name)
                    .contains("RESULT runs=1 ");
            if (ask("show " + draft).exit() != 0) {
                unread.add(name);
            }
            if (!UNFINISHED.contains(name)) {
                assertThat(ask("explore --n 3 " + draft).out())
                        .as(name)
                        .contains("not_refuted=0 refuted=0", "undecided=0");
            }
        }

        assertThat(unread).containsExactly("MidpointDraft", "RaftElectionDraft");
    }

    /** The search must find locks and counts for these, and give up false lemmas on the way. */
    @ParameterizedTest
    @ValueSource(strings = {"CatchUpPaxos", "AnnouncingOneThird", "SmallWritePaxos", "IteratedBosco"})
    void drafts_of_published_algorithms_are_proved_without_an_invariant(String name) throws IOException {
        String source = Files.readString(CorpusSources.ofOrigin("published").get(name));
        Path classes = folder.relativize(Javac.compiled(folder, "published." + name, source));

        Ran verified = ask("verify published." + name + " --no-cache --classpath " + classes);

        assertThat(verified.exit()).as(verified.out()).isZero();
    }

    private Ran ask(String command) {
        return Ran.in(folder, command.split(" "));
    }
}
