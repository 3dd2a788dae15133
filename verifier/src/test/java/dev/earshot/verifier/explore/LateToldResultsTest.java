package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.Exploration;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Claims that are simply true of computed results, and that a told result breaks later than any trial looks. */
@Tag("medium")
class LateToldResultsTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            public class SELF extends RoundProcess<Integer, Integer> {
                int t; boolean done;
                protected void init(Integer input) {}
                protected Optional<Integer> output() { return done ? Optional.of(1) : Optional.empty(); }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(1); }
                    public void update(Mailbox<Integer> in) { if (in.isComplete()) done = true; else if (!done) %s; }
                }
                static final class Claims implements Specification<SELF> {
                    public void specify(Spec<SELF> spec) {
                        spec.property("claim", g -> g.forAll(p -> p.output().isEmpty() || p.done || %s));
                        spec.allowTelling();
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private Protocol<?> protocol(String update, String ofToldProcess) throws Exception {
        return Sketch.compiledSources(List.of(SOURCE.formatted(update, ofToldProcess)), folder)
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({"t++, p.t < 30", "t = phase(), p.t < 30", "t = phase(), p.round() < 30"})
    void the_explorer_finds_the_run_that_the_reference_finds(String update, String ofToldProcess) throws Exception {
        Protocol<?> protocol = protocol(update, ofToldProcess);

        assertThat(Sketch.depths(Explorer.explore(protocol, Sketch.among(2))))
                .containsKey("claim")
                .isEqualTo(Sketch.depthsOfReference(protocol, 2, 32, Keeps.TOLD_RESULTS));
    }

    @Test
    void a_true_claim_on_the_timestamp_of_a_told_process_holds_in_all_rounds() throws Exception {
        assertThat(Explorer.explore(protocol("t = phase()", "p.t <= p.phase()"), Sketch.among(2)))
                .isInstanceOf(Exploration.Holds.class);
    }
}
